/** Recognises a path that runs only while the process shuts down. A message that is requeued there goes to another consumer. */
import { atomsOf, equalitiesOf, guardsOf, nodesIn, type Atom, type Block, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { argument, type Program } from '../../../link/values/index.ts';
import { dependsOnError } from '../conditions/error-dependence.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import { stopReasonOfFlag } from '../iterations/lifecycle.ts';

export function isAtShutdown(program: Program, unit: FileUnit, path: Path): boolean {
  const tried = path.failure?.by === 'catch' ? path.failure.region.block : [];
  return testsOf(path).some((test) => {
    if (findsShutdown(unit, test)) return true;
    const selected = equalitiesOf(unit.facts, test.value, test.truth);
    return (
      selected.length > 0 &&
      selected.every(({ subject, label }) => dependsOnError(unit, subject) && isThrownAtShutdown(program, unit, tried, label))
    );
  });
}

/** Matches `if (closing)` and `if (!this.running)`. A flag of an error or a message says nothing about the process. */
function findsShutdown(unit: FileUnit, { value, truth }: Atom): boolean {
  const flag = unit.value(value);
  const isOwnState = flag?.kind === 'variable' || (flag?.kind === 'member' && unit.value(flag.object)?.kind === 'this');
  return isOwnState && stopReasonOfFlag(unit.identifier(value) ?? '', !truth) === 'shutdown';
}

/** Whether the block throws an error with this message, and only as in `if (closing) throw new Error(message)`. */
function isThrownAtShutdown(program: Program, unit: FileUnit, block: Block, label: ValueId): boolean {
  const message = program.evaluate({ unit, id: label });
  const throws = nodesIn(block).filter((node) => {
    const call = node.kind === 'throw' ? unit.callOf(node.value) : undefined;
    const given = call && argument(program, { unit, call }, 0);
    return given?.is === 'constant' && message.is === 'constant' && given.value === message.value;
  });
  return (
    throws.length > 0 &&
    throws.every((node) =>
      guardsOf(block, node).some(({ test, wanted }) => atomsOf(unit.facts, test, wanted).some((atom) => findsShutdown(unit, atom))),
    )
  );
}

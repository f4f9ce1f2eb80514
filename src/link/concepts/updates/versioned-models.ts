/** Models whose ORM tests and raises a version whenever a loaded record is saved. */
import { methodCalls } from '../../ir/calls.ts';
import { classAround } from '../../ir/class-around.ts';
import { rootOf } from '../../ir/operands.ts';
import type { Access } from '../../summaries/side-effects/statements/operation.ts';
import type { Abstract, CallRef } from '../../values/abstract.ts';
import { fieldsOf } from '../../values/fields.ts';
import type { Program } from '../../values/program.ts';
import { callOf, receiverOf, wordOf } from '../../values/words.ts';
import type { FieldWrite } from './writes.ts';

/** `sequelize.define('card', columns, { version: true })`, `@Schema({ optimisticConcurrency: true })`. */
export function isVersionedEntity(program: Program, read: Access, { entity }: FieldWrite): boolean {
  if (entity === undefined) return false;
  const options = modelDefinitions(program, read).flatMap(({ unit, call }) =>
    call.arguments.flatMap(({ value: id }) => fieldsOf(program, { unit, id })),
  );
  return options.some(({ key, ref }) => {
    const option = program.evaluate(ref);
    return (key === 'version' || key === 'optimisticConcurrency') && option.is === 'constant' && Boolean(option.value);
  });
}

/** The call that creates the model or, for a class, its decorators and `Card.init(columns, options)`. */
function modelDefinitions(program: Program, { ref, callee }: Access): readonly CallRef[] {
  const model =
    injectedClass(program, ref) ?? program.evaluate({ unit: ref.unit, id: receiverOf(ref.unit, ref.call) ?? -1, frame: ref.frame });
  if (model.is !== 'class') return callee.on?.creation ? [callee.on.creation] : [];
  const { unit } = model;
  const decorators = (unit.facts.classes[model.class]?.decorators ?? []).flatMap((id) => callOf(unit, id) ?? []);
  const inits = methodCalls(unit, 'init').filter(({ object: id }) => {
    const receiver = program.evaluate({ unit, id });
    return receiver.is === 'class' && receiver.class === model.class;
  });
  return [...decorators, ...inits.map(({ call }) => call)].map((call) => ({ unit, call }));
}

/** `Card` for `this.cards`, if that is declared as `Model<Card>` or with `@InjectModel(Card.name)`. */
function injectedClass(program: Program, { unit, call }: CallRef): Abstract | undefined {
  const name = wordOf(unit, receiverOf(unit, call) ?? -1);
  const owner = unit.facts.classes[classAround(unit, call.function) ?? -1];
  const field = owner?.fields.find((one) => one.name === name);
  const parameter = unit.facts.functions[owner?.constructor_ ?? -1]?.parameters[field?.parameter ?? -1];
  const tokens = (parameter?.decorators ?? [])
    .flatMap((id) => callOf(unit, id)?.arguments ?? [])
    .map(({ value }) => rootOf(unit.facts, value));
  return [...tokens, ...(field?.type?.arguments[0]?.references ?? [])]
    .map((id) => program.evaluate({ unit, id }))
    .find(({ is }) => is === 'class');
}

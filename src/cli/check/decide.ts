/** The fourth step of `check`: whether the run passes, fails or could not check. */
import type { Outcome } from '../../report/index.ts';
import { exitCodeOf, incompleteOf } from '../completeness.ts';
import { whyEmptyRun } from '../empty-run.ts';
import type { ExitCode } from '../io.ts';
import type { Session } from '../session.ts';
import { failsStrictInput } from '../threshold.ts';
import type { Input } from './choose-input.ts';
import type { Compared } from './compare-with-before.ts';
import { faultyComments } from './strict-suppressions.ts';
import { outcomeOf } from './verdict.ts';

export interface Decision {
  readonly outcome: Outcome;
  /** Why no file was judged, unless that is as expected. */
  readonly whyEmpty: string | undefined;
  readonly exitCode: ExitCode;
}

export function decide(input: Input, { analysis, uncheckedBefore, spent }: Compared, session: Session): Decision {
  const { given, options, sources, index, subset } = input;
  const { context: contexts, pathPrefix, failOn } = options;
  const { root, paths, buffers } = sources;
  // A commit or an outer root without server code is no sign of a wrong setup, as long as the repository has some.
  const judgesOnePart = subset !== undefined || pathPrefix !== undefined;
  const isComplete = (analysis.notCheckedInFull ?? []).length === 0;
  const mayJudgeNothing = judgesOnePart && isComplete && analysis.files.some(({ context }) => contexts.includes(context));
  const whyEmpty = mayJudgeNothing ? undefined : whyEmptyRun(analysis, contexts, paths);
  const isEmpty = whyEmpty !== undefined;
  const isPart = index !== undefined || buffers !== undefined || pathPrefix !== undefined;
  const incomplete = incompleteOf(analysis, { contexts, paths, isPart, uncheckedBefore });
  const outcome = outcomeOf(analysis, options, { ...session, root, given, incomplete, isEmpty, spent });

  const refusesInput = (isEmpty && options.failOnEmpty === true) || failsStrictInput(analysis, options.strictInput);
  const fails = outcome.failing.length > 0 || faultyComments(analysis, options).length > 0;
  return { outcome, whyEmpty, exitCode: refusesInput ? 2 : exitCodeOf(incomplete, failOn, fails ? 1 : 0) };
}

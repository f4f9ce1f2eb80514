import { CommanderError } from 'commander';
import { InputError } from '../base/input-error.ts';
import { withEscapedOutput } from './escaped-output.ts';
import { withConfig } from './config-option.ts';
import { withDefaultCommand } from './default-command.ts';
import type { ExitCode, Io } from './io.ts';
import { loadEngine, type Engine } from './load-engine.ts';
import { createProgram } from './program.ts';
import type { Session } from './session.ts';

/** Runs one command line to its end and gives the exit code. Everything is written when it resolves. */
export async function run(argv: readonly string[], given: Io, engine: () => Promise<Engine> = loadEngine): Promise<ExitCode> {
  const io = withEscapedOutput(given);
  const session: Session = { io, engine: async () => withConfig(await engine(), session.config), exitCode: 0, pending: [] };
  try {
    const program = createProgram(session);
    await program.parseAsync(withDefaultCommand(argv, program, io.cwd), { from: 'user' });
  } catch (error) {
    session.exitCode = await report(error, io);
  }
  return Promise.all(session.pending).then(
    () => session.exitCode,
    (error: unknown) => report(error, io),
  );
}

async function report(error: unknown, { stderr }: Io): Promise<ExitCode> {
  // Commander has said what is wrong already; help and version end this way too.
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
  const { visible } = await import('../report/index.ts');
  const said = error instanceof InputError ? error.message : `internal error; please report it with this text: ${String(error)}`;
  const stack = error instanceof Error && !(error instanceof InputError) ? `${error.stack ?? ''}\n` : '';
  // If standard error cannot be written either, the exit code is all that is left.
  await stderr.write(`fallacies: ${said.split('\n').map(visible).join('\n')}\n${stack}`).catch(() => undefined);
  return 2;
}

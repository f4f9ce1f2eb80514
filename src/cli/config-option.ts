import type { Command } from 'commander';
import type { Engine } from './load-engine.ts';
import type { Session } from './session.ts';

const READS_SETTINGS = new Set(['check', 'fix', 'baseline', 'review', 'answer', 'init', 'explain']);

/** Adds `--config` to the commands that read settings, and stores its value in the session. */
export function addConfigOption(program: Command, session: Session): void {
  for (const command of program.commands.filter((one) => READS_SETTINGS.has(one.name()))) {
    command.option('--config <file>', 'use this settings file instead of those in the repository').hook('preAction', async () => {
      const { config } = command.opts<{ config?: string }>();
      if (config === undefined) return;
      const { resolveArgument } = await import('./path-spelling.ts');
      session.config = resolveArgument(session.io.cwd, config);
    });
  }
}

/** An engine that uses this settings file, unless an analysis names its own. */
export function withConfig(engine: Engine, config: string | undefined): Engine {
  return config === undefined ? engine : { ...engine, analyse: (options, ...rest) => engine.analyse({ config, ...options }, ...rest) };
}

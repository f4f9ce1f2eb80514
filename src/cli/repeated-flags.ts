/** Warns when a second value of a flag replaces the first, which Commander does in silence. */
import type { Command } from 'commander';
import type { Session } from './session.ts';

export function warnOfRepeatedFlags(command: Command, { io, pending }: Session): void {
  for (const option of command.options.filter(({ required }) => required)) {
    let earlier: readonly string[] = [];
    command.on(`option:${option.name()}`, () => {
      // A flag that collects its values, in a list or with commas, still has the earlier ones.
      const values = String(command.getOptionValue(option.attributeName())).split(',');
      if (earlier.some((value) => !values.includes(value)))
        pending.push(io.stderr.write(`warning: --${option.name()} is given more than once; only its last value counts\n`));
      earlier = values;
    });
  }
}

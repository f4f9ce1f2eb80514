import { Option } from 'commander';

/** `--preset`, for the commands that run rules. */
export function presetOption(): Option {
  const option = new Option('--preset <preset>', 'rule set (default: recommended)').choices(['recommended', 'strict', 'all']);
  const checkChoice = option.parseArg?.bind(option);
  return option.argParser((typed) => checkChoice?.(typed.trim().toLowerCase(), ''));
}

/** `--rule`, which collects its values. */
export function ruleOption(): Option {
  return new Option('--rule <id>', 'run only this rule; repeatable').argParser(collect);
}

function collect(value: string, previous: readonly string[] = []): readonly string[] {
  return [...previous, value];
}

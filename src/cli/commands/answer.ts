import type { Command } from 'commander';
import type { AnswerOptions } from '../answer/run-answer.ts';
import { formatOption, jsonOption } from '../formats.ts';
import { cacheLocationOption, noCacheOption, contextOption } from '../options.ts';
import { parseDate } from '../review/review-date.ts';
import type { Session } from '../session.ts';

const COMMON_USES = `Usage: fallacies answer [options] [id...]

Records what the team decided in design-review.yml.

Record the files that the review page saved:
  fallacies answer --import ann.json bo.json
See what is open, with ids:
  fallacies answer --list
Mark a hotspot as fine, or dismiss a problem:
  fallacies answer src/join.ts:41 --dismiss "A nightly job repairs it"
Record a risk:
  fallacies answer src/join.ts:41 --risk "A seat is sold twice" --severity high
Close a risk that is fixed:
  fallacies answer R1 --fixed
Record the outcome of the meeting:
  fallacies answer --meeting approved

Without ids or flags, it asks about everything that is open.
For every flag and more examples: fallacies answer --help-all
`;

const HELP = `
Without ids or flags, it asks about everything that is open, in the order of the page.

Examples:
  fallacies answer --list
  fallacies answer src/join.ts:41 --dismiss "A nightly job repairs it"
  fallacies answer src/join.ts:41 --risk "A crash leaves the invitation open"
  fallacies answer --import answers.json
  fallacies answer --service orders --meeting approved
  fallacies answer 4.6 --answer yes --why "Offsets order the events" --place src/ship.ts:40
  fallacies answer ID --dismiss "The proxy sets a timeout"
  fallacies answer ID --confirm --owner payments --due 2027-01-31 --ticket PAY-12
  fallacies answer ID --accept "Rare, and we can replay" --expires 2027-06-30
  fallacies answer ID --fixed
  fallacies answer --risk "The cursor skips rows" --item 4.6 --severity high \\
    --place src/sync.ts:88 --reason "Rows share a timestamp" --fix "Add the id to the cursor"
  fallacies answer page-by-id --decision "Do we page by id?" --risks the-cursor-skips-rows
  fallacies answer page-by-id --decided "Yes" --owner sync --due 2027-01-31
  fallacies answer --action "Page by id" --risks R1 --when "This week" --size S --blocks
  fallacies answer G4 --rating partly --why "Only the cursor trusts a clock"

If any entry is refused, nothing is written and the exit code is 2.`;

const collect = (value: string, earlier: readonly string[] = []): readonly string[] => [...earlier, value];

/** Adds `fallacies answer`. */
export function addAnswer(program: Command, session: Session): void {
  const command = program.command('answer');
  command
    .description('record answers, risks, decisions, actions, ratings and owners in design-review.yml')
    .argument(
      '[id...]',
      'hotspots (code for a person to judge), items, problems, risks, findings or other entries: an id, path:line, or a label such as R1',
    )
    .optionsGroup('See what is open:')
    .option('--list', 'print what is open, with ids, and write nothing')
    .option('--checklist', 'with --list, also print the open checklist items; the JSON always has them')
    .option('--hazard <hazard>', 'with --list, only locks, clocks, repeats or timeouts')
    .optionsGroup('Record any entry:')
    .option('--import <file...>', 'record the answers that the HTML page saved, file by file; exits with 1 if one is not recorded')
    .option('--stdin', 'read JSON from standard input: entries, or the answers that the HTML page saved')
    .option('--service <name>', 'ratings, the outcome and entries for a whole problem hold for this service; also narrows the lists')
    .option('--overwrite <id>', 'let this saved answer replace one that was recorded meanwhile; repeatable', collect)
    .option('--from <repository>', 'accept answers that were saved under this other name of the repository')
    .option('--proposed', 'record a draft entry or outcome, which counts only once it is confirmed')
    .option('--by <name>', "the author; by default the file's `by`, then git's user.name")
    .option('--place <path:line>', 'cite a line, or path:10-20; words after it are a note; repeatable', collect)
    .option('--why <text>', 'the reason for the answer, rating or outcome')
    .option('--remove', 'remove the entry')
    .optionsGroup('Answer a checklist item or hotspot:')
    .option('--answer <answer>', 'yes, no, n/a or accepted, for an item or hotspot')
    .option('--expires <date>', 'the last day on which the answer or acceptance counts, YYYY-MM-DD', parseDate)
    .option('--evidence <link>', 'a link or path that supports the answer; repeatable', collect)
    .optionsGroup('Record a risk:')
    .option('--risk <title>', 'record a risk that you found; after a hotspot, the risk cites and covers it')
    .option('--severity <severity>', 'critical, high, medium or low')
    .option('--reason <text>', 'how the risk causes harm')
    .option('--fix <text>', 'what to change')
    .option('--item <id>', 'the checklist item of the risk, such as 4.6')
    .option('--stakes <stakes>', 'money, work (the default), request or telemetry')
    .option('--exposure', 'the risk is an exposed secret or a missing access check')
    .option('--no-exposure', 'remove the exposure mark')
    .optionsGroup('Close or cover a risk:')
    .option('--fixed', "close a reviewer's risk as fixed")
    .option('--accept <reason>', "accept a reviewer's risk, an item or a hotspot until --expires")
    .option('--dismiss <reason>', "settle a hotspot as fine, reject a reviewer's risk, or dismiss a problem or finding")
    .option('--duplicate-of <id>', "reject a reviewer's risk in favour of another, which gains its places")
    .option('--covered-by <id>', "the reviewer's risk that covers a hotspot, problem or finding")
    .option('--reopen', "discard the outcome of a reviewer's risk")
    .optionsGroup('Conclude the review:')
    .option('--recommendation <text>', 'what you recommend, in a few sentences')
    .option('--system <text>', 'the system and its main flow')
    .option('--scope <text>', 'what you did not read or check')
    .optionsGroup('Describe a dependency:')
    .option('--dependency <name>', 'record a dependency, by the name that the team uses')
    .option('--role <text>', 'what it is used for')
    .option('--outage <text>', 'what users get while it is slow or down')
    .option('--used-by <name>', 'a process that uses it, or NAME=PURPOSE to label its arrow; repeatable', collect)
    .optionsGroup('Put a decision to the team:')
    .option('--decision <question>', 'record what the team must decide')
    .option('--risks <ids>', 'the risks of a decision, action or rating, with commas; repeatable', (ids, earlier?: string) =>
      [earlier, ids].join(),
    )
    .option('--scenario <text>', 'one sequence of events that shows the harm')
    .option('--proposal <text>', 'what you propose')
    .option('--alternative <text>', 'another option, and its cost')
    .option('--caution <text>', 'a fix that does harm alone or out of order')
    .option('--ask <text>', 'what to ask the room')
    .option('--done-when <text>', 'an observable test')
    .optionsGroup('Plan an action (also takes --risks and --done-when):')
    .option('--action <text>', 'record something to do')
    .option('--when <text>', 'its timing in words, such as "Before launch"')
    .option('--size <size>', 'S (two days), M (a week) or L')
    .option('--blocks', 'it is a condition of approval')
    .option('--no-blocks', 'approval does not depend on it')
    .optionsGroup('Rate a guideline (also takes --risks):')
    .option('--guideline <number>', 'the guideline to rate, 1 to 10; or give its id, such as G3')
    .option('--rating <rating>', 'met, partly, "not met", n/a or unknown')
    .option('--holds <text>', 'what holds of the guideline')
    .option('--gaps <text>', 'what does not')
    .option('--next <text>', 'the next step for the guideline')
    .optionsGroup('Confirm drafts:')
    .option('--drafts', 'print every draft with its code, and a digest of them all')
    .option('--confirm-drafts <digest>', 'confirm the drafts that --drafts printed')
    .option('--confirm', 'confirm a draft or a stale entry against the current code')
    .optionsGroup('Record what the meeting decided:')
    .option('--meeting <outcome>', 'approved, "approved with conditions" or "changes required"')
    .option('--decided <text>', 'what the team decided; confirms a draft')
    .option('--decided-on <date>', 'when it decided, YYYY-MM-DD; by default today', parseDate)
    .option('--owner <name>', 'who acts on it')
    .option('--due <date>', 'by when, YYYY-MM-DD', parseDate)
    .option('--ticket <link>', 'its link or key in your tracker')
    .optionsGroup('Update an entry after its code changed:')
    .option('--rechecked', 'the entry holds for the current code; a draft stays a draft')
    .option('--move-place <old=new>', 'repair one place of an entry, and keep its note; repeatable', collect)
    .option('--remove-place <path:line>', 'remove one place of an entry; repeatable', collect)
    .optionsGroup('Options:')
    .addOption(formatOption(['text', 'json']).default('text'))
    .addOption(jsonOption())
    .option('--root <path>', 'the repository', '.')
    .addOption(contextOption())
    .addOption(cacheLocationOption())
    .addOption(noCacheOption())
    .option('--help-all', 'print this help')
    .helpOption('-h, --help', 'print the common uses')
    .configureHelp({ formatHelp: () => COMMON_USES })
    .on('option:help-all', () => command.configureHelp({}).addHelpText('after', HELP).help())
    .action(async (ids: readonly string[], options: AnswerOptions) => {
      const { runAnswer } = await import('../answer/run-answer.ts');
      await runAnswer(ids, options, session);
    });
}

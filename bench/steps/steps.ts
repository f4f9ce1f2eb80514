import { parseArgs } from 'node:util';
import { countSteps } from './count.ts';
import { describeChange, describeFailure, isWithinTolerance, readRecord, writeRecord } from './record.ts';

const USAGE = `npm run bench -- steps    compares the query steps of a generated service with bench/steps/recorded.json
  --update    records the new count`;

export async function main(args: string[]): Promise<void> {
  const { values } = parseArgs({
    args,
    options: { update: { type: 'boolean', default: false }, help: { type: 'boolean', default: false } },
  });
  if (values.help) throw new Error(USAGE);
  const { count } = await countSteps();
  if (values.update) {
    writeRecord(count);
    console.log(`Recorded ${count.total} query steps.`);
    return;
  }
  const recorded = readRecord();
  if (isWithinTolerance(recorded, count)) {
    console.log(describeChange(recorded, count));
  } else {
    console.error(describeFailure(recorded, count));
    process.exitCode = 1;
  }
}

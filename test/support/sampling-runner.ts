import { TestRunner, type RunnerTask, type RunnerTestCase, type RunnerTestFile } from 'vitest';
import { KEEP_TAGS, LEFT_TO_ALL } from './tags.mjs';

function testsIn(task: RunnerTask): readonly RunnerTestCase[] {
  return task.type === 'test' ? [task] : task.tasks.flatMap(testsIn);
}

/** The sample is the start of a file, so that a test can rely on those before it. */
function leftOutOf(file: RunnerTestFile): readonly RunnerTestCase[] {
  const tests = testsIn(file);
  const slow = tests.filter(({ tags = [] }) => tags.includes('slow'));
  const sampled = tests.filter(({ tags = [] }) => tags.includes('sampled') && !tags.includes('slow'));
  const rest = sampled.slice(Math.ceil(sampled.length / 10));
  return [...slow, ...rest.filter(({ tags = [] }) => !tags.some((tag) => KEEP_TAGS.includes(tag)))];
}

/** The runner of a plain `npm test`. */
export default class SamplingRunner extends TestRunner {
  onBeforeRunFiles(files: readonly RunnerTestFile[]): void {
    for (const test of files.flatMap(leftOutOf)) {
      test.mode = 'skip';
      test.result = { state: 'skip', note: LEFT_TO_ALL };
    }
  }
}

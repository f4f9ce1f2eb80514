import { compileFunction } from 'node:vm';

/** Whether Node takes the text for a valid script, which may use `await` as a name, for example. It is compiled, and never run. */
export function nodeAccepts(text: string): boolean {
  try {
    compileFunction(text);
    return true;
  } catch {
    return false;
  }
}

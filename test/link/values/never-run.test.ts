import { describe, expect, test } from 'vitest';
import { deadCodeSpans } from '../../../src/link/values/never-run.ts';
import { programOf } from '../../support/program.ts';

/** Calls that are never made, by the names of what they call. */
function idle(body: string): readonly string[] {
  const text = `async function answer(id) {\n${body}\n}`;
  const unit = programOf({ 'a.ts': text }).unit('a.ts');
  if (unit === undefined) throw new Error('no facts');
  const spans = deadCodeSpans(unit);
  return unit.facts.calls
    .filter(({ span }) => spans.some(([start, end]) => start <= span[0] && span[1] <= end))
    .map(({ calleeSpan }) => text.slice(...calleeSpan));
}

describe('dead code', () => {
  test('includes calls after a try statement only if every path through it returns', () => {
    expect(
      idle('try { return await ask(id); } catch (error) { log(error); return []; }\nconst url = parse(id); if (url) { await send(url); }'),
    ).toEqual(['parse', 'send']);
    expect(idle('try { return await ask(id); } catch (error) { log(error); }\nawait send(id);')).toEqual([]);
    expect(idle('try { await ask(id); } catch (error) { return []; }\nawait send(id);')).toEqual([]);
    expect(idle('try { await ask(id); } finally { return []; }\nawait send(id);')).toEqual(['send']);
  });

  test('includes calls after a return, except those in a hoisted function', () => {
    expect(idle('return ask(id);\nawait send(id);')).toEqual(['send']);
    expect(idle('return ask(later(id));\nfunction later(one) { return send(one); }')).toEqual([]);
  });

  test('includes calls after an if whose branches both exit, but not after a loop or switch', () => {
    expect(idle('if (id) { return ask(id); } else { throw fail(id); }\nsend(id);')).toEqual(['send']);
    expect(idle('if (id) { return ask(id); }\nsend(id);')).toEqual([]);
    expect(idle('for (const one of id) { if (one) { break; } else { continue; } }\nsend(id);')).toEqual([]);
    expect(idle('switch (id) { case 1: return ask(id); case 2: send(id); }\nsend(id);')).toEqual([]);
  });
});

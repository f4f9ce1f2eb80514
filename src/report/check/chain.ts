import type { Finding } from '../../../rules/shared/core/finding.ts';
import { codeFrame } from './code-frame.ts';
import { messageLines } from './message-lines.ts';
import { colourOf, createPalette } from '../palette.ts';
import type { TerminalOptions } from './terminal.ts';
import { LAUNCHER } from './terminal-text.ts';
import { visible } from '../../base/visible.ts';
import { wrap } from '../wrap.ts';

/** One finding with every place that explains it, each with its code. */
export function toChain(finding: Finding, { colours, source, width }: Pick<TerminalOptions, 'colours' | 'source' | 'width'>): string {
  const palette = createPalette(colours);
  const { location, severity, rule, related, fingerprint } = finding;
  const editNote = (finding.suggestion ?? finding.unsafeSuggestion)?.note;
  const at = (place: Finding['location']) => `${visible(place.path)}:${String(place.start.line)}:${String(place.start.column)}`;
  const framed = (place: Finding['location']): readonly string[] => {
    const text = source(place.path);
    return text === undefined ? [] : codeFrame(text, place, [], { palette, width });
  };
  return [
    `${palette.underline(at(location))}  ${colourOf(severity, palette)}  ${palette.bold(rule)}`,
    ...framed(location),
    '',
    ...messageLines(finding).map((line) => wrap(visible(line), width, '  ')),
    ...(finding.unsafeSuggestion ? [wrap(`The edit needs --unsafe: ${visible(finding.unsafeSuggestion.reason)}`, width, '  ')] : []),
    ...(editNote === undefined ? [] : [wrap(`About its edit: ${visible(editNote)}`, width, '  ')]),
    ...related.flatMap((step, index) => [
      '',
      wrap(`${String(index + 1)}. ${visible(step.message)}  ${palette.dim(at(step.location))}`, width, '   '),
      ...framed(step.location),
    ]),
    '',
    palette.dim(`fingerprint ${fingerprint}`),
    palette.dim(`Details: ${LAUNCHER} explain ${rule}`),
    '',
  ].join('\n');
}

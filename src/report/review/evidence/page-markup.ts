/** The interface through which HTML, Markdown and the terminal share the opening page. */
import type { ItemVerdict, RankedRisk } from '../../../../checklist/index.ts';
import type { Markup } from '../markup.ts';
import type { RiskPlace } from '../risks.ts';
import type { CommonMarks } from './common-marks.ts';

/** Inline functions escape their argument, except for the `content` of `muted` and `link`. */
export interface PageMarkup extends Pick<Markup, 'text' | 'code' | 'strong' | 'place' | 'ticket' | 'paragraph' | 'list' | 'table'> {
  readonly lineBreak: string;
  /** A short label in the colour of a verdict. */
  readonly badge: (label: string, tone: ItemVerdict) => string;
  readonly muted: (content: string) => string;
  /** Links to an element of the report, where the format can. */
  readonly link: (content: string, id: string) => string;
  /** Keeps blocks together. */
  readonly group: (blocks: readonly string[]) => string;
  /** Follows a place of a risk: its code, as far as the format shows any. */
  readonly source: (place: RiskPlace, risk: RankedRisk) => string;
  /** Links to a risk's item and rule, where the format can. */
  readonly references: (risk: RankedRisk) => readonly string[];
}

/** What the parts of the page write with. */
export interface PageWriter extends PageMarkup {
  readonly common: CommonMarks;
}

/** A section of the opening page. The title is plain text, and the blocks are markup. */
export interface PagePart {
  readonly id: string;
  readonly title: string;
  readonly blocks: readonly string[];
}

/** A paragraph that starts with a label; empty without a text. */
export function labelled(label: string, content: string, { paragraph, strong }: PageMarkup): string {
  return content === '' ? '' : paragraph(`${strong(label)} ${content}`);
}

/** Ties a row of the merged page to its services and its repository. */
import type { Repository } from '../../../../checklist/index.ts';
import type { Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';

export const MAX_SUBJECTS = 6;

/** Gives the markup whose places link to a repository. */
export type MarkupFor = (repository: Repository) => Markup;

export function subjectsCell({ subjects }: { readonly subjects: readonly string[] }, { text }: Markup): string {
  return firstOf(subjects.map(text), MAX_SUBJECTS, '<br>');
}

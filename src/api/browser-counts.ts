/** Counts the findings in browser files, for `looked.apart`. They are analysed separately, so that they cannot change the review. */
import { withContextApart, type Review } from '../../checklist/index.ts';
import type { AnalysisRequest } from '../engine/request.ts';
import type { Analysis, AnalysisOptions } from '../engine/result.ts';

/** What to analyse for the count. Undefined if there is no browser file, or the analysis that `options` gave has judged them. */
export function browserRequest(options: AnalysisOptions, { files }: Pick<Analysis, 'files'>): AnalysisRequest | undefined {
  const paths = files.filter(({ context }) => context === 'browser').map(({ path }) => path);
  if (paths.length === 0 || options.contexts.includes('browser')) return undefined;
  return {
    ...options,
    contexts: [...options.contexts, 'browser'],
    hotspots: false,
    subset: { files: paths, hotspotsAnsweredBy: 'these-files', isForPairing: true },
  };
}

/** Adds the counts from the analysis of a `browserRequest`, and a note for each file that it could not judge in full. */
export function withBrowserCounts(review: Review, browser: Analysis): Review {
  const { warnings, notes } = review.looked;
  const incomplete = browser.warnings
    .filter(({ path, message, about }) => about === undefined && !warnings.some((one) => one.path === path && one.message === message))
    .map(({ path, message }) => `${path}: ${message} (the count of findings in browser code may be too low)`);
  return { ...review, looked: { ...withContextApart(review.looked, 'browser', browser), notes: [...notes, ...incomplete] } };
}

import type { Review } from '../../../checklist/index.ts';
import { browserRequest, withBrowserCounts } from '../../api/browser-counts.ts';
import { collectLargeHeap } from '../../discover/index.ts';
import type { Analysis } from '../../engine/result.ts';
import { withCache, type CacheFlags } from '../check/cached-engine.ts';
import type { ProgressLine } from '../progress.ts';
import type { Session } from '../session.ts';
import type { ReviewSubject } from './reviewer.ts';

/** Fills `looked.apart`, which only JSON shows. The pass has a cache entry of its own, so every format shares that of the review. */
export async function countBrowserCode(
  { review, analysis }: { readonly review: Review; readonly analysis: Analysis },
  { root, paths, examples, contexts }: ReviewSubject,
  flags: CacheFlags,
  session: Session,
  progress: ProgressLine,
): Promise<Review> {
  const request = browserRequest({ root, paths, ...(examples && { examples }), contexts, preset: 'all' }, analysis);
  if (request === undefined) return review;
  const { analyse } = await withCache(session, flags).engine();
  const tell: ProgressLine['tell'] = (one) => {
    progress.tell(one && { ...one, step: `browser code: ${one.step}` });
  };
  // The review's program is garbage by now, and V8 would let the second one grow beside it.
  collectLargeHeap();
  const browser = await analyse({ ...request, onProgress: tell, onActivity: tell });
  return withBrowserCounts(review, browser);
}

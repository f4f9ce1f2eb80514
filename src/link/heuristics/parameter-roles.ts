// Names that tell what an untyped parameter holds.
import { heuristic } from './define.ts';

export const FUNCTION_PARAMETER = heuristic(
  /^(?:cb|done|callback|then|next|fn|\w+(?:Callback|Cb))$/,
  ['callback', 'done', 'onEndCb'],
  ['options'],
);

/** Recognises a reply that is sent on as a file: `res.attachment('rows.csv').send(await reply.text())`. */
import { callersOf, functionOf } from '../../../link/callgraph/index.ts';
import { forwardSlice, search } from '../../../link/dataflow/index.ts';
import { ATTACHMENT } from '../../../link/heuristics/index.ts';
import { contains, type FileUnit, type Span, type Use, type ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery, defineQuery, limits } from '../../../link/query/index.ts';
import { textOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { isLog } from '../../errors/index.ts';
import { callbackResponses } from './streamed-responses.ts';

/** The members of a reply that lead to its whole body. */
const TO_BODY: readonly string[] = ['body', 'data', 'text', 'json', 'then'];

/** Whether the whole body leaves a function that marks its response as an attachment, also through the helpers that return it. */
export const isSentAsDownload = defineQuery(
  (program: Program, request: CallRef): boolean =>
    search<CallRef>([request], {
      key: ({ call }) => call,
      maxDepth: limits.deadlines.wrapperCallers,
      matches: (ref) => marksAttachment(ref) && endsOfBody(program, ref).some((use) => passesOn(program, ref.unit, use)),
      next: (ref) => (endsOfBody(program, ref).some(({ as }) => as === 'return') ? callersOf(program, functionOf(ref)) : []),
    }).found,
  { key: (_program, { unit }) => unit, variant: (_program, { call }) => call.id },
);

function endsOfBody(program: Program, { unit, call }: CallRef): readonly Use[] {
  return forwardSlice(program, unit, call.result, {
    edges: ['same'],
    follow: (use): readonly ValueId[] | undefined => {
      if (use.as === 'object') return TO_BODY.includes(String(use.property)) ? [use.by] : [];
      return use.as === 'callee' ? [use.call.result, ...callbackResponses(unit, use.call)] : undefined;
    },
  }).ends;
}

function passesOn(program: Program, unit: FileUnit, use: Use): boolean {
  return use.as === 'argument' ? !isLog(program, unit, use.call) : use.as === 'return' || use.as === 'property';
}

function marksAttachment({ unit, call }: CallRef): boolean {
  const own = unit.function(call.function);
  return own !== undefined && own.kind !== 'module' && attachmentsIn(unit).some((span) => contains(own.span, span));
}

/** `res.attachment(name)`, and a header's value such as `attachment; filename=rows.csv`. */
const attachmentsIn = defineLocalQuery((unit: FileUnit): readonly Span[] =>
  [...(unit.index.callsNamed.get('attachment') ?? []), ...unit.facts.values.filter((value) => ATTACHMENT.test(textOf(value) ?? ''))].map(
    ({ span }) => span,
  ),
);

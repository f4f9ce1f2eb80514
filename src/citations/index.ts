export { Citations } from './citations.ts';
export { resolveAnswers } from './resolve-answers.ts';

export { Citations } from './citations.ts';
export { keepStoredDigests } from './digest.ts';
export { resolveAnswers } from './resolve-answers.ts';
export { subjectOfPlace } from './subject.ts';

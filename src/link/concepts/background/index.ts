export { pollerEntriesIn } from './pollers.ts';

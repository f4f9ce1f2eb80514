export { append, groupBy } from '../../base/group-by.ts';

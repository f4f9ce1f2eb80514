import elasticsearch from './elasticsearch-8.ts';

export default { ...elasticsearch, versions: ['8.19.1'] };

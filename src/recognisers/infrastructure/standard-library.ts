/** The functions of JavaScript and Node that infrastructure code uses to build paths, names and lists. */
import { posix } from 'node:path';
import { absent, truthOf, type Abstract } from '../../link/values/index.ts';
import { constant, NOT_STATIC, textOf, type Heap } from './heap.ts';

export interface StandardCall {
  readonly heap: Heap;
  readonly args: readonly Abstract[];
  readonly file: string;
  readonly directory: string;
  readonly conditional: boolean;
  /** Calls the first argument. */
  readonly callback: (args: readonly Abstract[]) => Abstract;
}

/** `path.join(__dirname, 'handler.ts')`, `Object.entries(routes)`. Undefined for any other function. */
export function standardFunction(name: string, call: StandardCall): Abstract | undefined {
  const {
    heap,
    args: [first = absent, ...rest],
  } = call;
  switch (name) {
    case 'Object.freeze':
      return first;
    case 'Object.keys':
      return mapFields(heap, first, (key) => key);
    case 'Object.values':
      return mapFields(heap, first, (_, value) => value);
    case 'Object.entries':
      return mapFields(heap, first, (key, value) => heap.list([key, value]));
    case 'Object.assign': {
      const target = heap.contentsOf(first);
      if (target) for (const source of rest) heap.spread(target, call.conditional ? NOT_STATIC : source);
      return first;
    }
    default:
      return pathFunction(name.replace('.posix', ''), call);
  }
}

function mapFields(heap: Heap, object: Abstract, map: (key: Abstract, value: Abstract) => Abstract): Abstract {
  const contents = heap.contentsOf(object);
  if (contents === undefined) return NOT_STATIC;
  return heap.list([...[...contents.fields].map(([key, { value }]) => map(constant(key), value)), ...(contents.open ? [NOT_STATIC] : [])]);
}

function pathFunction(name: string, { args, file, directory }: StandardCall): Abstract | undefined {
  const texts = args.flatMap((value) => textOf(value) ?? []);
  const [first = '', second] = texts;
  if (texts.length < args.length) return undefined;
  switch (name) {
    case 'node:path.join':
      return constant(posix.join(...texts));
    case 'node:path.resolve':
      return constant(posix.resolve('/', directory, ...texts));
    case 'node:path.dirname':
      return constant(posix.dirname(first));
    case 'node:path.basename':
      return constant(posix.basename(first, second));
    case 'node:url.fileURLToPath':
      return constant(first);
    case 'process.cwd':
      return constant(`/${directory}`);
    case 'require.resolve':
      return first.startsWith('.') ? constant(posix.join('/', file, '..', first)) : undefined;
    case 'URL':
    case 'node:url.URL':
      return second?.startsWith('/') === true ? constant(posix.join(second, '..', first)) : undefined;
    default:
      return undefined;
  }
}

/** `routes.forEach(…)`, `name.toLowerCase()`. Undefined for any other method. */
export function standardMethod(receiver: Abstract, name: string, call: StandardCall): Abstract | undefined {
  const items = call.heap.itemsOf(receiver);
  if (items !== undefined) return listMethod(items, name, call);
  const text = textOf(receiver);
  const argument = textOf(call.args[0]);
  if (text === undefined) return undefined;
  if (name === 'toLowerCase' || name === 'toUpperCase' || name === 'toString' || name === 'trim') return constant(text[name]());
  const isTest = name === 'startsWith' || name === 'endsWith' || name === 'includes';
  return isTest && argument !== undefined ? constant(text[name](argument)) : NOT_STATIC;
}

function listMethod(items: Abstract[], name: string, { heap, args, callback, conditional }: StandardCall): Abstract | undefined {
  const results = (): Abstract[] => items.map((item, index) => callback([item, constant(index)]));
  switch (name) {
    case 'forEach':
    case 'map':
      return heap.list(results());
    case 'filter': {
      const kept = results().map(truthOf);
      return heap.list(items.flatMap((item, index) => (kept[index] === false ? [] : kept[index] === true ? item : NOT_STATIC)));
    }
    case 'unshift':
    case 'push':
      return constant(items[name](...(conditional ? [NOT_STATIC] : args)));
    case 'includes':
    case 'join': {
      if ([...items, ...args].some(({ is }) => is !== 'constant')) return NOT_STATIC;
      return constant(items.map(textOf)[name](textOf(args[0])));
    }
    default:
      return undefined;
  }
}

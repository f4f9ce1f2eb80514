/**
 * A compact encoding of acyclic plain data. Unlike JSON it keeps shared objects shared, which facts rely on. It is small enough
 * to need no compression, and decodes in half the time of `v8.deserialize`.
 *
 * Layout: the length of the tables (4 bytes), the tables as JSON, then one token for each value, depth first.
 * A token is a variable-length integer: a tag in its low bits, and an operand.
 */

/** The operand is the value. */
const INTEGER = 0;
/** The operand is an index into the strings. */
const STRING = 1;
/** Any other number, as an index into the strings. */
const NUMBER = 2;
/** The operand is an index into `CONSTANTS`. */
const CONSTANT = 3;
/** The operand is the length. The elements follow. */
const ARRAY = 4;
/** The operand is an index into the key lists. The property values follow. */
const OBJECT = 5;
/** An earlier array or object. They are numbered in the order in which they end. */
const REFERENCE = 6;

const TAG_BITS = 3;
const TAG_MASK = 2 ** TAG_BITS - 1;
const MAX_OPERAND = 2 ** 27 - 1;
const MAX_TOKEN_BYTES = 5;
const HEADER_BYTES = 4;
const CONSTANTS: readonly unknown[] = [undefined, null, false, true];

type Tables = readonly [strings: readonly string[], keyLists: readonly (readonly string[])[]];

/** A trie that finds the index of a key list without joining the keys. */
interface KeyTrie {
  readonly next: Map<string, KeyTrie>;
  index: number | undefined;
}

/** Throws for anything but plain data, and for data that is nested too deeply. */
export function encode(value: unknown): Buffer {
  const encoder = new Encoder();
  encoder.write(value);
  return encoder.finish();
}

/** The bytes must come from `encode`: verify a checksum first. */
export function decode(bytes: Buffer): unknown {
  return new Decoder(bytes).read();
}

class Encoder {
  readonly #strings = new Map<string, number>();
  readonly #objects = new Map<object, number>();
  readonly #keyLists: (readonly string[])[] = [];
  readonly #keyTrie: KeyTrie = { next: new Map(), index: undefined };
  #tokens = Buffer.allocUnsafe(4000);
  #length = 0;

  write(value: unknown): void {
    if (typeof value === 'number') this.#writeNumber(value);
    else if (typeof value === 'string') this.#writeToken(STRING, this.#indexOfString(value));
    else if (typeof value === 'object' && value !== null) this.#writeObject(value);
    else if (CONSTANTS.includes(value)) this.#writeToken(CONSTANT, CONSTANTS.indexOf(value));
    else throw new TypeError(`cannot encode a ${typeof value}`);
  }

  finish(): Buffer {
    const tables = Buffer.from(JSON.stringify([[...this.#strings.keys()], this.#keyLists] satisfies Tables));
    const bytes = Buffer.concat([Buffer.alloc(HEADER_BYTES), tables, this.#tokens.subarray(0, this.#length)]);
    bytes.writeUInt32LE(tables.length);
    return bytes;
  }

  #writeNumber(value: number): void {
    const fitsOperand = Object.is(value & MAX_OPERAND, value);
    if (fitsOperand) this.#writeToken(INTEGER, value);
    else this.#writeToken(NUMBER, this.#indexOfString(Object.is(value, -0) ? '-0' : String(value)));
  }

  #writeObject(value: object): void {
    const earlier = this.#objects.get(value);
    if (earlier !== undefined) {
      this.#writeToken(REFERENCE, earlier);
      return;
    }
    if (Array.isArray(value)) {
      this.#writeToken(ARRAY, value.length);
      for (const element of value) this.write(element);
    } else {
      if (Object.getPrototypeOf(value) !== Object.prototype) throw new TypeError('cannot encode an instance of a class');
      this.#writeToken(OBJECT, this.#indexOfKeys(value));
      for (const key in value) this.write((value as Record<string, unknown>)[key]);
    }
    this.#objects.set(value, this.#objects.size);
  }

  /** Seven bits to a byte, the lowest first. The high bit says that more follow. */
  #writeToken(tag: number, operand: number): void {
    if (this.#length + MAX_TOKEN_BYTES > this.#tokens.length) this.#tokens = Buffer.concat([this.#tokens], this.#tokens.length * 2);
    let rest = (operand << TAG_BITS) | tag;
    for (; rest > 0x7f; rest >>= 7) this.#tokens[this.#length++] = (rest & 0x7f) | 0x80;
    this.#tokens[this.#length++] = rest;
  }

  #indexOfString(value: string): number {
    let index = this.#strings.get(value);
    if (index === undefined) this.#strings.set(value, (index = this.#strings.size));
    return index;
  }

  #indexOfKeys(value: object): number {
    let node = this.#keyTrie;
    for (const key in value) {
      let next = node.next.get(key);
      if (next === undefined) {
        if (key === '__proto__') throw new TypeError('cannot encode the key __proto__');
        node.next.set(key, (next = { next: new Map(), index: undefined }));
      }
      node = next;
    }
    return (node.index ??= this.#keyLists.push(Object.keys(value)) - 1);
  }
}

class Decoder {
  readonly #bytes: Buffer;
  readonly #strings: Tables[0];
  readonly #keyLists: Tables[1];
  readonly #objects: object[] = [];
  #offset: number;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
    this.#offset = HEADER_BYTES + bytes.readUInt32LE();
    [this.#strings, this.#keyLists] = JSON.parse(bytes.toString('utf8', HEADER_BYTES, this.#offset)) as Tables;
  }

  read(): unknown {
    const token = this.#readToken();
    const operand = token >> TAG_BITS;
    switch (token & TAG_MASK) {
      case INTEGER:
        return operand;
      case STRING:
        return this.#strings[operand];
      case NUMBER:
        return Number(this.#strings[operand]);
      case CONSTANT:
        return CONSTANTS[operand];
      case ARRAY:
        return this.#readArray(operand);
      case OBJECT:
        return this.#readObject(this.#keyLists[operand] ?? []);
      default:
        return this.#objects[operand];
    }
  }

  #readArray(length: number): unknown[] {
    const array = new Array<unknown>(length);
    for (let index = 0; index < length; index++) array[index] = this.read();
    this.#objects.push(array);
    return array;
  }

  #readObject(keys: readonly string[]): object {
    const object: Record<string, unknown> = {};
    for (const key of keys) object[key] = this.read();
    this.#objects.push(object);
    return object;
  }

  #readToken(): number {
    let token = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.#bytes[this.#offset++];
      if (byte === undefined) throw new RangeError('the encoded data ends early');
      token |= (byte & 0x7f) << shift;
      if (byte <= 0x7f) return token;
    }
  }
}

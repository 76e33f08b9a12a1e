// The notation of doc/spec/README.md. Bytes are lowercase hexadecimal strings, as in viem.
import { concat, numberToHex, sha256, size, stringToHex } from "viem";

/** @typedef {import("viem").Hex} Hex */

/** @type {(condition: unknown, message: string) => asserts condition} */
export const check = (condition, message) => {
  if (!condition) throw new Error(message);
};

/** @type {(value: number | bigint, size: number) => Hex} */
export const uint = (value, size) => numberToHex(value, { size });

/** @type {(bytes: Hex) => Hex} */
export const withLength = (bytes) => concat([uint(size(bytes), 4), bytes]);

/** @type {(tag: string, ...parts: Hex[]) => Hex} */
export const tagged = (tag, ...parts) => concat([stringToHex(`hotshot4j/${tag}\0`), ...parts]);

/** @type {typeof tagged} */
export const hash = (tag, ...parts) => sha256(tagged(tag, ...parts));

/** @type {(text: string) => Hex} */
export function hex(text) {
  const isHex = /^0x[0-9a-f]*$/i.test(text) && text.length % 2 === 0;
  check(isHex, "expected bytes as 0x and pairs of hexadecimal digits");
  return `0x${text.slice(2).toLowerCase()}`;
}

/**
 * Returns the value if it is an array, or throws. Unlike Array.from, it does not trust the `length`
 * of another object.
 * @type {(json: unknown) => any[]}
 */
export function listOf(json) {
  check(Array.isArray(json), "expected an array");
  return json;
}

/** Reads untrusted bytes. It allocates nothing for a count until the items have been read. */
export class Reader {
  /** @param {Hex} bytes */
  constructor(bytes) {
    this.rest = hex(bytes).slice(2);
  }

  /** @param {number} length @returns {Hex} */
  take(length) {
    check(2 * length <= this.rest.length, "the encoding is truncated");
    const taken = this.rest.slice(0, 2 * length);
    this.rest = this.rest.slice(2 * length);
    return `0x${taken}`;
  }

  u8 = () => Number(this.take(1));
  u32 = () => Number(this.take(4));
  u64 = () => BigInt(this.take(8));
  bytes = () => this.take(this.u32());

  /** @template T @param {(reader: Reader) => T} read */
  list(read, count = this.u32()) {
    const items = [];
    while (items.length < count) items.push(read(this));
    return items;
  }

  /** Returns the bytes that have been read since `rest` had this value. @param {string} mark */
  since = (mark) => hex(`0x${mark.slice(0, mark.length - this.rest.length)}`);

  end = () => check(!this.rest, "bytes follow the encoding");
}

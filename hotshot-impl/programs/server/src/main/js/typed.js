// Typed calls and tables, as in doc/spec/typed.md. Integers are bigints.
import { stringToHex } from "viem";
import { check } from "./bytes.js";

/**
 * A type. It has only the members that belong to its `type`.
 * @typedef {{ type: string, name: string, min: string, max: string,
 *   item: Schema, fields: Schema[], cases: Schema[] }} Schema
 */

/** @param {Schema} schema */
const partsOf = ({ type, fields, cases }) =>
  type === "record" ? fields : type === "union" || type === "enum" ? cases : [];

/** @param {Schema[]} parts */
const names = (parts) => parts.map((part) => part.name);

/** @type {(text: unknown, pattern: RegExp) => boolean} */
const matches = (text, pattern) => typeof text === "string" && pattern.test(text);

/** @param {unknown} text */
const isDecimal = (text) => matches(text, /^(0|-?[1-9]\d{0,18})$/);

/** Throws if a node's schema is malformed. Types of later releases pass. @param {Schema} schema */
export function checkSchema(schema) {
  const { type, min, max, item } = schema;
  check(typeof type === "string", "a schema has no type");
  check(type !== "integer" || [min, max].every(isDecimal), "an integer has no limits");
  if (type === "list") checkSchema(item);
  const parts = partsOf(schema);
  for (const name of names(parts)) check(typeof name === "string", "a part has no name");
  if (type !== "enum") parts.forEach(checkSchema);
}

/** @param {string} unit */
const escapeUnit = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;

/** @param {string} text */
const quote = (text) => `"${text.replace(/["\\]|[^ -~]/g, escapeUnit)}"`;

/** Returns the value's only encoding. @type {(schema: Schema, value: any, name: string) => string} */
export function encode({ type, min, max, item, fields, cases }, value, name) {
  /** @type {(condition: boolean, allowed: string) => void} */
  const expect = (condition, allowed) => check(condition, `${name} must be ${allowed}`);
  /** @param {Schema[]} parts */
  const object = (parts) =>
    `{${parts.map((part) => `${quote(part.name)}:${encode(part, value[part.name], part.name)}`)}}`;
  const keys = value && typeof value === "object" ? Object.keys(value) : null;
  switch (type) {
    case "integer":
      expect(typeof value === "bigint", "a bigint, such as 5n");
      expect(BigInt(min) <= value && value <= BigInt(max), `from ${min} to ${max}`);
      return `"${value}"`;
    case "boolean":
      expect(typeof value === "boolean", "true or false");
      return `${value}`;
    case "string":
      expect(typeof value === "string" && value.isWellFormed(), "well-formed text");
      return quote(value);
    case "bytes":
      expect(
        matches(value, /^0x[0-9a-f]*$/i) && value.length % 2 === 0,
        "0x and pairs of hex digits",
      );
      return quote(value.toLowerCase());
    case "account":
      expect(matches(value, /^0x([0-9a-f]{40}|[0-9a-f]{64})$/i), "0x and 40 or 64 hex digits");
      return quote(value.toLowerCase());
    case "enum":
      expect(names(cases).includes(value), `one of ${names(cases).join(", ")}`);
      return quote(value);
    case "list":
      expect(Array.isArray(value), "an array");
      return `[${Array.from(value, (each, i) => encode(item, each, `${name}[${i}]`))}]`;
    case "record":
      expect(`${keys?.sort()}` === `${names(fields).sort()}`, `{${names(fields).join(", ")}}`);
      return object(fields);
    case "union": {
      const chosen = cases.filter((each) => each.name === `${keys}`);
      expect(chosen.length === 1, `one of ${names(cases).join(", ")}`);
      return object(chosen);
    }
  }
  throw new Error(`${name} has the type ${type}, which needs a newer client`);
}

/** Returns the value of parsed JSON, or throws. @type {(schema: Schema, json: any) => any} */
export function decode(schema, json) {
  const value = withBigints(schema, json);
  encode(schema, value, "the value");
  return value;
}

/** @type {(schema: Schema | undefined, json: any) => any} */
function withBigints(schema, json) {
  if (schema?.type === "integer") return isDecimal(json) ? BigInt(json) : json;
  if (!schema || !json || typeof json !== "object") return json;
  if (Array.isArray(json)) return json.map((each) => withBigints(schema.item, each));
  const parts = new Map(partsOf(schema).map((part) => [part.name, part]));
  return Object.fromEntries(
    Object.keys(json).map((key) => [key, withBigints(parts.get(key), json[key])]),
  );
}

/**
 * Returns an entry's key in the store. The schema can only refuse the key: it comes from a node,
 * which could otherwise have another entry proved, for example by swapping two fields.
 * @param {string} table @param {Schema} schema @param {any} key
 */
export function storeKey(table, schema, key) {
  encode(schema, key, "the key");
  const isRecord = typeof key === "object";
  const order = names(partsOf(schema)).join(", ");
  check(!isRecord || Object.keys(key).join(", ") === order, `the key's order must be ${order}`);
  const parts = (isRecord ? Object.values(key) : [key]).map((part) => {
    if (typeof part === "bigint") {
      return (part < 0n ? "-" : "") + `${BigInt.asUintN(63, part)}`.padStart(19, "0");
    }
    check(!/^0x[0-9a-f]*$/i.test(part) || !/[A-Z]/.test(part), "hex in a key must be lowercase");
    return `${part}`.replaceAll("%", "%25").replaceAll("/", "%2f");
  });
  return stringToHex([table, ...parts].join("/"));
}

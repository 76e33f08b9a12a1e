// Typed calls and tables, as in doc/spec/typed.md. Integers are bigints.
import { hexToString, maxUint256, stringToHex } from "viem";
import { parseAccount } from "./accounts.js";
import { check, hex } from "./bytes.js";

/** @import { Emitted, Hex, PastCall } from "./index.js" */

/**
 * A node's description of a value's type. It has only the members that belong to its `type`.
 * @typedef {{ type: string, name: string, min: string, max: string,
 *   positive: boolean, key: Schema, item: Schema, fields: Schema[], cases: Schema[] }} Schema
 * @typedef {object} Schemas
 * @property {Schema} [calls]
 * @property {Schema} [result]
 * @property {Record<string, Schema>} events
 * @property {Record<string, { key: Schema, value: Schema }>} tables
 * @property {Record<string, { args: Schema, answer: Schema }>} queries
 */

/** @param {Schema} schema */
const partsOf = ({ type, fields, cases }) =>
  type === "record" ? fields : type === "union" || type === "enum" ? cases : [];

/** @param {Schema[]} parts */
const names = (parts) => parts.map((part) => part.name);

/** @type {(text: unknown, pattern: RegExp) => boolean} */
const matches = (text, pattern) => typeof text === "string" && pattern.test(text);

/** @param {unknown} text */
const isDecimal = (text) => matches(text, /^(0|-?[1-9]\d{0,77})$/);

/** Throws if a node's schema is malformed. Types of later releases pass. @param {Schema} schema */
function checkSchema(schema) {
  const { type, min, max, key, item } = schema;
  check(typeof type === "string", "a schema has no type");
  check(type !== "integer" || [min, max].every(isDecimal), "an integer has no limits");
  check(type !== "uint256" || isDecimal(min), "an integer has no limits");
  if (type === "map") checkSchema(key);
  if (type === "list" || type === "optional" || type === "map") checkSchema(item);
  const parts = partsOf(schema);
  for (const name of names(parts)) check(typeof name === "string", "a part has no name");
  if (type !== "enum") parts.forEach(checkSchema);
}

/** Returns the schemas of a node's info, or throws. @param {Schemas} info @returns {Schemas} */
export function checkSchemas({ calls, result, tables, queries = {}, events = {} }) {
  for (const schema of [calls, result]) if (schema) checkSchema(schema);
  Object.values(events).forEach(checkSchema);
  for (const { key, value } of Object.values(tables)) [key, value].forEach(checkSchema);
  for (const { args, answer } of Object.values(queries)) [args, answer].forEach(checkSchema);
  return { calls, result, tables, queries, events };
}

/** @param {string} unit */
const escapeUnit = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;

/** @param {string} text */
const quote = (text) => `"${text.replace(/["\\]|[^ -~]/g, escapeUnit)}"`;

/**
 * Returns a value's canonical JSON, or throws if it does not fit the schema. Adds the accounts in
 * it to `accounts`, spelled as they were given.
 * @type {(schema: Schema, value: any, name: string, accounts?: Set<string>) => string}
 */
export function encode(schema, value, name, accounts) {
  const { type, min, max, positive, key, item, fields, cases } = schema;
  /** @type {(condition: boolean, allowed: string) => void} */
  const expect = (condition, allowed) => check(condition, `${name} must be ${allowed}`);
  /** @param {Schema[]} parts */
  const object = (parts) =>
    `{${parts.map((part) => `${quote(part.name)}:${encode(part, value[part.name], part.name, accounts)}`)}}`;
  const keys = value && typeof value === "object" ? Object.keys(value) : null;
  switch (type) {
    case "integer":
      expect(typeof value === "bigint", "a bigint, such as 5n");
      expect(BigInt(min) <= value && value <= BigInt(max), `from ${min} to ${max}`);
      return `"${value}"`;
    case "uint256":
      return encode(
        /** @type {Schema} */ ({ type: "integer", min, max: `${maxUint256}` }),
        value,
        name,
      );
    case "instant":
      expect(
        value instanceof Date && value.toJSON()?.length === 24,
        "a Date of the years 0 to 9999",
      );
      return quote(value.toJSON());
    case "decimal": {
      const form = /^(-?(?:0|[1-9]\d{0,77}))(?:\.(?=\d)(\d{0,77}[1-9])?0*)?$/;
      expect(matches(value, form), 'text such as "19.90", of up to 78 digits on each side');
      const [, whole, fraction] = form.exec(value) ?? [];
      const text = fraction ? `${whole}.${fraction}` : `${BigInt(whole)}`;
      expect(!positive || (text !== "0" && !text.startsWith("-")), "above 0");
      return quote(text);
    }
    case "date":
      expect(
        matches(value, /^\d{4}-\d\d-\d\d$/) && new Date(value).toJSON()?.startsWith(value),
        'a date such as "2030-01-31"',
      );
      return quote(value);
    case "uuid":
      expect(matches(value, /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/), "a UUID in lower case");
      return quote(value);
    case "map": {
      expect(value instanceof Map, "a Map");
      /** @type {Map<string, string>} The pairs, by a text that sorts as their keys do. */
      const pairs = new Map();
      for (const [each, its] of value) {
        const json = encode(key, each, `a key of ${name}`, accounts);
        const rank = key.type === "string" ? each : partText([key, each]);
        pairs.set(rank, `[${json},${encode(item, its, `${name}[${json}]`, accounts)}]`);
      }
      expect(pairs.size === value.size, "a Map with each key once");
      return `[${[...pairs.keys()].sort().map((rank) => pairs.get(rank))}]`;
    }
    case "optional":
      return value === null ? "null" : encode(item, value, name, accounts);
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
      // The type is the word of a node, which must not be able to turn the checksum off.
      if (accounts && value.length === 42) parseAccount(value);
      return quote(value.toLowerCase());
    case "account":
      expect(matches(value, /^0x([0-9a-f]{40}|[0-9a-f]{64})$/i), "0x and 40 or 64 hex digits");
      accounts?.add(value);
      return quote(value.toLowerCase());
    case "enum":
      expect(names(cases).includes(value), `one of ${names(cases).join(", ")}`);
      return quote(value);
    case "list":
      expect(Array.isArray(value), "an array");
      return `[${Array.from(value, (each, i) => encode(item, each, `${name}[${i}]`, accounts))}]`;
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

/**
 * Converts parsed JSON to a value of the schema's type, or throws.
 * @type {(schema: Schema, json: any) => any}
 */
export function decode(schema, json) {
  const value = revived(schema, json);
  encode(schema, value, "the value");
  return value;
}

/** @type {(schema: Schema | undefined, json: any) => any} */
function revived(schema, json) {
  if (schema?.type === "optional") return revived(schema.item, json);
  if (schema?.type === "instant")
    return typeof json === "string" && new Date(json).toJSON() === json ? new Date(json) : json;
  if (schema?.type === "integer" || schema?.type === "uint256")
    return isDecimal(json) ? BigInt(json) : json;
  if (!schema || !json || typeof json !== "object") return json;
  if (schema.type === "map")
    return Array.isArray(json) && json.every((pair) => Array.isArray(pair) && pair.length === 2)
      ? new Map(json.map(([key, item]) => [revived(schema.key, key), revived(schema.item, item)]))
      : json;
  if (Array.isArray(json)) return json.map((each) => revived(schema.item, each));
  const parts = new Map(partsOf(schema).map((part) => [part.name, part]));
  return Object.fromEntries(
    Object.keys(json).map((key) => [key, revived(parts.get(key), json[key])]),
  );
}

/** @param {Schema} schema @param {Hex} bytes */
export const decodeBytes = (schema, bytes) => decode(schema, JSON.parse(hexToString(bytes)));

/**
 * Decodes bytes, or returns undefined if there is no schema or they do not fit it.
 * @param {Schema | undefined} schema @param {Hex} bytes
 */
function tryDecode(schema, bytes) {
  try {
    return schema ? decodeBytes(schema, bytes) : undefined;
  } catch {
    return undefined;
  }
}

/** @param {Schemas} schemas @param {{ type: string, data: Hex }} event @returns {Emitted} */
export function decodeEvent({ events }, { type, data }) {
  check(typeof type === "string", "an event has no type");
  const value = tryDecode(events[type], hex(data));
  return value ? { type, data, value } : { type, data };
}

/** @param {Schemas} schemas @param {Hex} data @returns {PastCall["call"]} */
export function decodeCall({ calls }, data) {
  const call = tryDecode(calls, data);
  if (call === undefined) return null;
  const [[name, fields]] = calls?.type === "union" ? Object.entries(call) : [["", call]];
  return { name, fields };
}

/**
 * Pairs the fields of a table key, or its first ones, with their types. Throws unless the schema
 * has them in the caller's order: it comes from a node, which could otherwise reorder them and
 * prove another entry.
 * @param {Schema} schema @param {any} key @returns {[Schema, any][]}
 */
function keyParts(schema, key) {
  if (schema.type !== "record") return [[schema, key]];
  const order = names(schema.fields);
  const isOrdered =
    key && typeof key === "object" && Object.keys(key).every((name, i) => name === order[i]);
  check(isOrdered, `the key's order must be ${order.join(", ")}`);
  return Object.values(key).map((part, i) => [schema.fields[i], part]);
}

/** @param {[Schema, any]} part */
function partText([schema, value]) {
  encode(schema, value, schema.name ?? "the key");
  if (value instanceof Date) return value.toJSON();
  check(typeof value !== "object", "the node's type for this key is not valid");
  if (typeof value === "bigint") {
    if (value >= 2n ** 63n) return `~${`${value}`.padStart(78, "0")}`;
    check(value >= -(2n ** 63n), "a key must be at least -2^63");
    return (value < 0n ? "-" : "") + `${BigInt.asUintN(63, value)}`.padStart(19, "0");
  }
  if (schema.type === "account" || schema.type === "bytes") return hex(value);
  return `${value}`.replaceAll("%", "%25").replaceAll("/", "%2f");
}

/** Returns the text of a key, or of its first fields. @param {Schema} schema @param {any} key */
export function keyText(schema, key) {
  const parts = keyParts(schema, key).map(partText);
  return (
    schema.type === "record" && parts.length < schema.fields.length ? [...parts, ""] : parts
  ).join("/");
}

/**
 * Returns the raw key in the state store for a key of the table with this name.
 * @param {string} table @param {Schema} schema @param {any} key
 */
export function storeKey(table, schema, key) {
  encode(schema, key, "the key");
  return stringToHex(`${table}/${keyText(schema, key)}`);
}

/**
 * Returns the other raw keys under which a table key could be stored if the node's schema were
 * false. Hex digits keep their capitals as a string, and lose them as an account or bytes.
 * @param {string} table @param {Schema} schema @param {any} key
 */
export function otherSpellings(table, schema, key) {
  let texts = [table];
  for (const [type, part] of keyParts(schema, key)) {
    const forms = new Set([
      partText([type, part]),
      ...(matches(part, /^0x[0-9a-f]*$/i) ? [part, part.toLowerCase()] : []),
    ]);
    texts = texts.flatMap((text) => [...forms].map((form) => `${text}/${form}`));
  }
  return texts.slice(1).map((text) => stringToHex(text));
}

// Reads tables, queries and past calls.
import { hexToString } from "viem";
import { check, hex, listOf } from "./bytes.js";
import { RollupError, withoutClasses } from "./errors.js";
import * as typed from "./typed.js";

/** @import { Context } from "./hotshot.js" */
/** @import { CallPage, Client, PageOptions, PastCall, Verifier } from "./index.js" */
/** @typedef {Record<string, string | number | null | undefined>} Parameters */

/**
 * The most pages that one search for past calls requests. A node needs about 32 pages for each 256
 * MiB of receipts that it searches.
 */
export const MAX_PAGES = 1024;

/** @template T @param {string} kind @param {Record<string, T>} all @param {string} name */
function named(kind, all, name) {
  check(
    Object.hasOwn(all, name),
    `no ${kind} ${name}; the node has: ${Object.keys(all).join(", ")}`,
  );
  return all[name];
}

/**
 * Returns a text that sorts as a stored key does in its table. Each slash becomes lower than any
 * character, and the escapes are undone.
 * @param {string} cursor
 */
const position = (cursor) =>
  hexToString(hex(cursor))
    .replaceAll("\0", "\0\x01")
    .replaceAll("/", "\0\0")
    .replace(/%2[5f]/g, (escaped) => decodeURIComponent(escaped));

/**
 * Returns the pagination cursor `next`, or throws if it is not past the request's `from`, which
 * would repeat a page.
 * @param {string} next @param {Parameters} parameters
 */
function advanced(next, { from, order }) {
  if (from) {
    const [before, after] = [position(`${from}`), position(next)];
    check(order === "descending" ? after < before : after > before, "the cursor does not advance");
  }
  return next;
}

/** @param {Context} context @param {Verifier} verifier */
export function reads(
  { nodes, schemas, proven: highest, options: { maxAge = 300_000 } },
  verifier,
) {
  /** @template T @param {string} route @param {Parameters} parameters @param {(body: any) => T} read */
  function ask(route, parameters, read) {
    const given = Object.entries(parameters).filter(([, value]) => (value ?? null) !== null);
    const search = new URLSearchParams(given.map(([name, value]) => [name, `${value}`]));
    return nodes.ask(`${route}?${search}`, (body) => ({
      ...read(body),
      height: BigInt(body.height),
      proven: false,
    }));
  }

  /** @type {Client["prove"]} */
  async function prove(key, atLeast = 0n) {
    const lowest = atLeast > highest.height ? atLeast : highest.height;
    const path = `proof?key=${hex(key)}&epoch=${verifier.epoch}&consistency=at_least:${lowest}`;
    return nodes.ask(path, ({ proof }) => {
      const proven = verifier.verify(proof, key);
      check(proven.height >= lowest, `the proof is below height ${lowest}`);
      const age = Date.now() - Number(proven.timestamp);
      check(age <= maxAge, `the proof is ${age} ms old by this computer's clock`);
      if (proven.height > highest.height) highest.height = proven.height;
      return { ...proven, proven: true };
    });
  }

  /** @type {Client["get"]} */
  async function get(name, key, atLeast) {
    const table = named("table", schemas.tables, name);
    const { value, ...block } = await prove(typed.storeKey(name, table.key, key), atLeast);
    // Only a node says what the key's type is, so no other spelling may have an entry.
    const others = await Promise.all(
      typed.otherSpellings(name, table.key, key).map((it) => prove(it)),
    );
    return {
      ...block,
      value: value && typed.decodeBytes(table.value, value),
      proven: others.every((it) => it.value === null),
    };
  }

  /** @param {string} name @param {Parameters} parameters */
  function page(name, parameters) {
    const { key, value } = named("table", schemas.tables, name);
    return ask(`tables/${encodeURIComponent(name)}`, parameters, (body) => ({
      rows: listOf(body.rows).map((row) => ({
        key: typed.decode(key, row.key),
        value: typed.decode(value, row.value),
      })),
      next: body.next ? advanced(hex(body.next), parameters) : null,
    }));
  }

  /** @type {Client["scan"]} */
  async function scan(name, { prefix, order, limit, from, atLeast = 0n } = {}) {
    const text =
      prefix === undefined ? null : typed.keyText(named("table", schemas.tables, name).key, prefix);
    return page(name, { prefix: text, order, limit, from, consistency: `at_least:${atLeast}` });
  }

  /** @type {Client["rows"]} */
  async function* rows(name, atLeast = 0n) {
    let last = await scan(name, { limit: 1000, atLeast });
    for (yield* last.rows; last.next; yield* last.rows) {
      last = await page(name, { limit: 1000, consistency: `at:${last.height}`, from: last.next });
    }
  }

  /** @type {Client["query"]} */
  async function query(name, fields, atLeast = 0n) {
    const { args, answer } = named("query", schemas.queries, name);
    const parameters = {
      args: typed.encode(args, fields ?? {}, name),
      consistency: `at_least:${atLeast}`,
    };
    return ask(`queries/${encodeURIComponent(name)}`, parameters, (body) => ({
      value: typed.decode(answer, body.value),
    }));
  }

  /** @type {Client["decodeEvent"]} */
  const decodeEvent = (event) => typed.decodeEvent(schemas, event);

  /** @param {any} json @returns {PastCall} */
  function pastCall(json) {
    const [id, account, data] = [json.id, json.account, json.data].map(hex);
    const [height, timestamp, sequence] = [json.height, json.timestamp, json.sequence].map(BigInt);
    check(typeof json.status === "string", "a call has no status");
    const reason = json.reason ? withoutClasses(`: ${json.reason}`).slice(2) : null;
    const events = listOf(json.events).map(decodeEvent);
    const call = typed.decodeCall(schemas, data);
    return {
      id,
      height,
      timestamp,
      account,
      sequence,
      data,
      call,
      status: json.status,
      reason,
      events,
    };
  }

  /** @param {Parameters} subject @param {PageOptions} options @returns {Promise<CallPage>} */
  async function search(subject, { limit, from, atLeast = 0n }) {
    for (let i = 0; i < MAX_PAGES; i++) {
      /** @type {CallPage} */
      const found = await ask(
        "calls",
        { ...subject, limit, from, consistency: `at_least:${atLeast}` },
        (body) => ({
          calls: listOf(body.calls).map(pastCall),
          next: body.next ? `${body.next}` : null,
          oldest: BigInt(body.oldest),
        }),
      );
      if (found.calls.length > 0 || !found.next) return found;
      from = found.next;
    }
    throw new RollupError("invalid_response", `the search has not ended after ${MAX_PAGES} pages`);
  }

  /** @type {Client["history"]} */
  const history = async (account, options = {}) => search({ account: hex(account) }, options);

  /** @type {Client["request"]} */
  const request = async (id, atLeast) => search({ id: hex(id) }, { atLeast });

  return { prove, get, scan, rows, query, history, request, decodeEvent };
}

// Signs, submits and simulates calls of the rollup's state machine.
import { check, hex, listOf } from "./bytes.js";
import { Doubts } from "./doubts.js";
import { RollupError } from "./errors.js";
import { decodeRequest, requestId } from "./requests.js";
import { decode, decodeCall, decodeEvent, encode } from "./typed.js";

/** @import { Context } from "./hotshot.js" */
/** @import { Client, Outcome } from "./index.js" */

/** How long a request stays valid, including the time that the user takes to sign it. */
const LIFETIME_MILLIS = 600_000;

/** @param {Context} context @param {Pick<Client, "checkAccount" | "prove">} client */
export function calls(context, { checkAccount, prove }) {
  const { nodes, schemas, wallet, proven } = context;
  const doubts = new Doubts(context, prove);

  /**
   * Encodes a call as the JSON text to sign, and throws if funds sent to an account in it would be
   * lost.
   * @param {string} name @param {object} fields
   */
  async function textOf(name, fields) {
    const schema = schemas.calls;
    check(schema, "the machine has no typed calls; use sign and submit");
    /** @type {Set<string>} */
    const accounts = new Set();
    const text = encode(schema, schema.cases ? { [name]: fields } : fields, "the call", accounts);
    await Promise.all(Array.from(accounts, checkAccount));
    return text;
  }

  /**
   * Decodes a node's response to a call. A result that does not fit its type is left out rather
   * than thrown for, since the call has run.
   * @param {any} body @returns {Outcome}
   */
  function outcome(body) {
    const done = { height: BigInt(body.height), proven: false };
    if (!("result" in body)) return done;
    const events = listOf(body.events ?? []).map((event) => decodeEvent(schemas, event));
    try {
      return {
        ...done,
        events,
        result: schemas.result ? decode(schemas.result, body.result) : body.result,
      };
    } catch {
      return { ...done, events };
    }
  }

  /** @type {Client["sign"]} */
  async function sign(call) {
    check(typeof call === "string" && call.isWellFormed(), "a call must be well-formed text");
    return wallet().sign(call, BigInt(Date.now() + LIFETIME_MILLIS));
  }

  /** @type {Client["submit"]} */
  async function submit(given) {
    const request = hex(given);
    doubts.add(request, 1n);
    try {
      const done = await nodes.ask("requests", outcome, { request }).catch(async (error) => {
        if (!error.inDoubt) throw error;
        const { height, events } = await doubts.resolve(request, error);
        return { height, proven: false, events: events.map((it) => decodeEvent(schemas, it)) };
      });
      doubts.remove(request);
      return { ...done, id: requestId(request) };
    } catch (error) {
      if (error instanceof RollupError && !error.inDoubt) doubts.remove(request);
      throw error;
    }
  }

  /** @type {Client["call"]} */
  async function call(name, fields, progress = () => {}) {
    const text = await textOf(name, fields);
    // A signed request that fails may cost a fee, and one that is not admitted may still run later.
    await nodes.requireSimulation(wallet().account, text);
    const after = proven.height;
    progress("signing");
    const request = await sign(text);
    doubts.add(request, after);
    progress("submitting");
    return submit(request);
  }

  /** @type {Client["pendingCalls"]} */
  const pendingCalls = () =>
    doubts.list().flatMap(({ request }) => {
      const signed = decodeRequest(request);
      if (signed?.account !== wallet().account) return [];
      const expires = new Date(Number(signed.expiry));
      return [{ request, call: decodeCall(schemas, signed.data), expires }];
    });

  /** @type {Client["forgetCall"]} */
  const forgetCall = (request) => doubts.remove(hex(request));

  /** @type {Client["simulate"]} */
  async function simulate(name, fields, { account = wallet().account, atLeast = 0n } = {}) {
    const path = `simulations?account=${hex(account)}&consistency=at_least:${atLeast}`;
    return nodes.ask(path, outcome, { text: await textOf(name, fields) });
  }

  return { sign, submit, call, pendingCalls, forgetCall, simulate };
}

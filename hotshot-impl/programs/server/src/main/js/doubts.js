// Remembers signed requests until their outcome is known, and finds it in the nodes' history.
import { check, listOf } from "./bytes.js";
import { RollupError, withoutClasses } from "./errors.js";
import { MAX_PAGES } from "./reads.js";
import { decodeRequest, requestId } from "./requests.js";
import { StoredList } from "./storage.js";

/** @import { Context } from "./hotshot.js" */
/** @import { Client, Hex } from "./index.js" */
/**
 * @typedef {object} Signed A request that may have run, or still may.
 * @property {Hex} request
 * @property {string} after a height that was proven before the request was signed
 */

/** @param {any} entry @returns {entry is Signed} */
const isValid = (entry) =>
  typeof entry?.after === "string" &&
  /^\d+$/.test(entry.after) &&
  decodeRequest(entry.request) !== null;

export class Doubts {
  #nodes;
  #prove;
  #stored;

  /** @param {Context} context @param {Client["prove"]} prove */
  constructor({ nodes, options }, prove) {
    this.#nodes = nodes;
    this.#prove = prove;
    this.#stored = new StoredList(
      `hotshot4j requests ${options.genesisHash}`,
      isValid,
      options.storage,
      /* isImmutable */ true,
    );
  }

  list = () => this.#stored.list();

  /** @param {Hex} request @param {bigint} after */
  add(request, after) {
    const [all, entry] = [this.list(), { request, after: `${after}` }];
    if (isValid(entry) && !all.some((it) => it.request === request))
      this.#stored.save([...all, entry]);
  }

  /** @param {Hex} request */
  remove = (request) => this.#stored.save(this.list().filter((it) => it.request !== request));

  /**
   * Returns the height and the events of a request that has succeeded. Throws a definite error if
   * it has failed or can never run, and otherwise `doubt`.
   * @param {Hex} request @param {RollupError} doubt
   * @returns {Promise<{ height: bigint, events: any[] }>}
   */
  async resolve(request, doubt) {
    const expiry = decodeRequest(request)?.expiry;
    if (expiry === undefined) throw doubt;
    const mayHaveExpired = doubt.code === "expired" || Date.now() >= expiry;
    // Only a block's time counts. No block from this one on can contain the request.
    const block = mayHaveExpired ? await this.#prove("0x").catch(() => null) : null;
    const end = block && block.timestamp >= expiry ? block.height : null;
    const found = await this.#search(request, end);
    if (!found) throw doubt;
    if (found.isSuccess) return found;
    if (found.status === "expired")
      throw new RollupError("expired", "the request has expired without running, and never will");
    const message = `the state machine has failed the call at height ${found.height}`;
    throw new RollupError(found.code, withoutClasses(`${message}: ${found.reason}`), {
      hasRun: true,
    });
  }

  /**
   * Returns what enough nodes say about a request, or null. That it is absent counts only if a node
   * has searched every block in which it could have run.
   * @param {Hex} request @param {bigint | null} end a height at which it had expired
   */
  #search(request, end) {
    const id = requestId(request);
    const after = BigInt(this.list().find((it) => it.request === request)?.after ?? 1);
    const path = `calls?id=${id}&consistency=at_least:${end ?? 0}`;
    return this.#nodes.poll(path, async (page, get) => {
      for (let i = 0; listOf(page.calls).length === 0 && page.next; i++) {
        check(i < MAX_PAGES, "the search does not end");
        page = await get(`${path}&from=${encodeURIComponent(page.next)}`);
      }
      const [call] = page.calls;
      if (!call) {
        const isComplete = end !== null && BigInt(page.oldest) <= after;
        const status = isComplete ? "expired" : "pending";
        return { status, isSuccess: false, height: 0n, events: [], code: status, reason: "" };
      }
      check(call.id === id && ["done", "refused", "threw"].includes(call.status), "no outcome");
      const isSuccess = call.status === "done";
      return {
        status: isSuccess ? "done" : "failed",
        isSuccess,
        height: BigInt(call.height),
        events: listOf(call.events),
        code: call.status,
        reason: `${call.reason}`,
      };
    });
  }
}

// Sends the requests of doc/reference/rollup-api.md, and fails over between nodes.
import { check } from "./bytes.js";
import { RollupError } from "./errors.js";

/** @import { Hex } from "viem" */

const ATTEMPT_MILLIS = 15_000;
/** Without this limit, a node could delay every call until just before the timeout. */
const SLOW_MILLIS = 5000;
/** On a slow network all nodes are slow, so one that was left is passed over for this long. */
const AVOIDANCE_MILLIS = 60_000;
const MAX_RESPONSE_BYTES = 32 << 20;

/** @param {number} millis */
export const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

export class Nodes {
  #urls;
  #timeout;
  #preferred = 0;
  /** @type {Map<number, number>} */
  #leftAt = new Map();

  /** @param {string[]} urls @param {number} timeout in milliseconds */
  constructor(urls, timeout) {
    check(Array.isArray(urls) && urls.length > 0, "nodes must be an array of one or more URLs");
    this.#urls = urls.map((url) => new URL(url).href.replace(/\/$/, ""));
    this.#timeout = timeout;
  }

  /**
   * Returns the first response that `accept` does not throw for. It stops once the request has
   * failed for good, every node has refused, or the time is over.
   * @template T
   * @param {string} path
   * @param {(body: any) => T} accept
   * @param {Hex} [request] a signed request to post
   */
  async ask(path, accept, request) {
    const deadline = Date.now() + this.#timeout;
    for (let pause = 250; ; pause = Math.min(2 * pause, 4000)) {
      const failures = [];
      for (let i = 0, first = this.#preferred; i < this.#urls.length; i++) {
        const index = (first + i) % this.#urls.length;
        const url = this.#urls[index];
        const askedAt = Date.now();
        const { status, body } = await send(`${url}/v0/${path}`, request);
        if (status === 200) {
          const taken = Date.now() - askedAt;
          let result;
          try {
            result = accept(body);
          } catch (error) {
            failures.push({ code: "invalid_response", message: `${url}: ${error}`, retry: false });
            continue;
          }
          failures.forEach(({ message }, k) => this.#leave(first + k, message));
          this.#prefer(index, taken);
          return result;
        }
        const code = typeof body.code === "string" ? body.code : "unavailable";
        const message =
          typeof body.message === "string" ? body.message : `${url}: status ${status}`;
        const retry = status >= 500 || status === 408 || status === 429;
        if (request && !retry && body.in_doubt === false) throw new RollupError(code, message);
        failures.push({ code, message, retry });
      }
      if (!failures.some((failure) => failure.retry) || Date.now() + pause > deadline) {
        const { code, message } = failures.find((failure) => !failure.retry) ?? failures[0];
        throw new RollupError(code, message, { inDoubt: Boolean(request), request });
      }
      await sleep(pause);
    }
  }

  /**
   * Asks all nodes at once, so that none can hide a fact. Never throws.
   * @param {string} path
   * @param {(body: any) => boolean} test
   */
  any(path, test) {
    const answers = this.#urls.map(async (url) => {
      const { status, body } = await send(`${url}/v0/${path}`);
      check(status === 200 && test(body), "not confirmed");
      return true;
    });
    return Promise.any(answers).catch(() => false);
  }

  /**
   * Keeps a node that has answered, unless it was slow.
   * @param {number} index
   * @param {number} taken in milliseconds
   */
  #prefer(index, taken) {
    this.#preferred = index;
    for (let i = 1; taken > SLOW_MILLIS && i < this.#urls.length; i++) {
      const next = (index + i) % this.#urls.length;
      if (Date.now() - (this.#leftAt.get(next) ?? -Infinity) >= AVOIDANCE_MILLIS) {
        this.#preferred = next;
        this.#leave(index, `it took ${taken} ms to respond`);
        return;
      }
    }
  }

  /** @param {number} position in a round @param {string} reason */
  #leave(position, reason) {
    const index = position % this.#urls.length;
    this.#leftAt.set(index, Date.now());
    console.warn(`switching away from node ${new URL(this.#urls[index]).origin}: ${reason}`);
  }
}

/** Reports a missing or unreadable response as status 503. @param {string} url @param {Hex} [body] */
async function send(url, body) {
  try {
    const signal = AbortSignal.timeout(ATTEMPT_MILLIS);
    const method = body ? "POST" : "GET";
    const response = await fetch(url, { method, body, signal, redirect: "error" });
    let length = 0;
    const limit = new TransformStream({
      transform(chunk, output) {
        check((length += chunk.length) <= MAX_RESPONSE_BYTES, "the response exceeds 32 MiB");
        output.enqueue(chunk);
      },
    });
    const json = await new Response(response.body?.pipeThrough(limit)).json();
    return { status: response.status, body: json ?? {} };
  } catch (error) {
    return { status: 503, body: { message: `no response from ${new URL(url).origin}: ${error}` } };
  }
}

// Sends the requests of doc/reference/rollup-api.md, and fails over between nodes.
import { check } from "./bytes.js";
import { RollupError, withoutClasses } from "./errors.js";
import { sleep } from "./time.js";

/** @import { Hex, Options } from "./index.js" */
/** @typedef {{ index: number, code: string, message: string, retry: boolean, isReport?: boolean }} Failure */

const ATTEMPT_MILLIS = 15_000;
/**
 * The time limit for a node's first simulation of a call, so that a node that is busy with queries
 * cannot hold the call back for longer while another is free.
 */
const SIMULATION_MILLIS = 2000;
/** The time after which `requireChain` takes a silent node for unreachable. */
const PROBE_MILLIS = 5000;
/**
 * The response time above which the client prefers another node. Without this limit, a node could
 * delay every call until just before the timeout.
 */
const SLOW_MILLIS = 5000;
/**
 * How long the client avoids switching back to a node that it has left, when the current one is
 * slow. On a slow network all nodes are slow.
 */
const AVOIDANCE_MILLIS = 60_000;
const MAX_RESPONSE_BYTES = 32 << 20;
/** The codes of a call that the machine has executed without success. */
const FAILED_CALLS = ["refused", "threw"];
const REFUSALS = ["not_admitted", ...FAILED_CALLS];

/** Returns the pause after the next round of failures. @param {number} millis */
const longer = (millis) => Math.min(2 * millis, 4000);

/** @param {string} url */
const baseOf = (url) => new URL(url).href.replace(/\/$/, "");

/** @param {string} url @param {string} reason */
const unreachable = (url, reason) => `cannot reach the node at ${new URL(url).origin} (${reason})`;

/** Returns whether a URL is HTTPS or on loopback. @param {URL} url */
const isSafeForToken = ({ protocol, hostname }) =>
  protocol === "https:" || /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

export class Nodes {
  /** @type {string[]} */
  #urls;
  #timeout;
  #tokens;
  #onSuccess;
  #onFailure;
  #comparesResults;
  #preferred = 0;
  /** @type {Map<number, number>} */
  #leftAt = new Map();

  /** @param {Options} options */
  constructor({ nodes, timeout = 60_000, tokens = {}, allowPlainText, agreeingNodes }) {
    check(Array.isArray(nodes) && nodes.length > 0, "nodes must be an array of one or more URLs");
    this.#urls = [...new Set(nodes.map(baseOf))];
    this.#timeout = timeout;
    check(typeof tokens === "object", "tokens must be an object with a token for each URL");
    this.#tokens = new Map(Object.entries(tokens).map(([url, token]) => [baseOf(url), token]));
    for (const [url, token] of this.#tokens) {
      check(
        this.#urls.includes(url) && typeof token === "string" && /^[!-~]+$/.test(token),
        "a token must be for one of the nodes, in printable ASCII without spaces",
      );
      check(
        allowPlainText === true || isSafeForToken(new URL(url)),
        `the token would travel unencrypted to ${new URL(url).origin}: use https or, on a network that you trust, allowPlainText`,
      );
    }
    const count = this.#urls.length;
    this.#onSuccess = agreeingNodes ?? Math.ceil(count / 3);
    check(this.#onSuccess >= 1 && this.#onSuccess <= count, `agreeingNodes must be 1 to ${count}`);
    // A false refusal makes a user pay twice, so it never takes only one of several nodes.
    this.#onFailure = agreeingNodes ?? Math.max(this.#onSuccess, Math.min(2, count));
    this.#comparesResults = agreeingNodes !== undefined;
  }

  /**
   * Returns the indices of all nodes in the order to ask them. The preferred one comes first, and
   * the one that the client most recently switched away from comes last.
   */
  #round() {
    const [first, ...rest] = this.#urls.map((_, i) => (this.#preferred + i) % this.#urls.length);
    return [first, ...rest.sort((a, b) => (this.#leftAt.get(a) ?? 0) - (this.#leftAt.get(b) ?? 0))];
  }

  /**
   * Asks the nodes in turn, and returns what `accept` makes of the first response that it does not
   * throw for. For a signed request, enough nodes must report the same outcome. Throws once enough
   * nodes agree on a failure, all refuse, or the time is over.
   * @template T
   * @param {string} path
   * @param {(body: any) => T} accept
   * @param {{ request?: Hex, text?: string }} post a signed request, or text that has no effect
   */
  async ask(path, accept, { request, text } = {}) {
    const deadline = Date.now() + this.#timeout;
    /** @type {Map<number, { outcome: string, body: any }>} */
    const reports = new Map();
    /**
     * Records a node's outcome, and returns the bodies of all nodes that reported the same one.
     * @param {number} index @param {string} outcome @param {unknown} body
     */
    function report(index, outcome, body) {
      reports.set(index, { outcome, body });
      return [...reports.values()].filter((it) => it.outcome === outcome).map((it) => it.body);
    }
    for (let pause = 250; ; pause = longer(pause)) {
      /** @type {Failure[]} */
      const failures = [];
      for (const index of this.#round()) {
        const askedAt = Date.now();
        const { status, body } = await this.#send(index, path, request ?? text);
        if (status !== 200) {
          const failure = this.#failure(index, status, body);
          const isReport = Boolean(request) && !failure.retry && body.in_doubt === false;
          // A node that has restarted cannot tell a refusal from an exception.
          const outcome = `failed ${failure.code.replace("threw", "refused")}`;
          const agreeing = isReport ? report(index, outcome, failure) : [];
          if (agreeing.length >= this.#onFailure) {
            const [{ code, message }] = agreeing;
            throw new RollupError(code, message, { hasRun: FAILED_CALLS.includes(code) });
          }
          failures.push({ ...failure, isReport });
          continue;
        }
        const taken = Date.now() - askedAt;
        try {
          const result = accept(body);
          const hasAskedAll = pause > 250 || failures.length === this.#urls.length - 1;
          const agreed = request
            ? this.#agreed(report(index, `at ${body.height}`, body), hasAskedAll)
            : body;
          if (agreed) {
            failures
              .filter((it) => !it.isReport)
              .forEach((it) => this.#leave(it.index, it.message));
            this.#prefer(index, taken);
            return agreed === body ? result : accept(agreed);
          }
          failures.push({
            index,
            code: "unavailable",
            message: "too few nodes report that the call has run",
            retry: true,
            isReport: true,
          });
        } catch (error) {
          failures.push({
            index,
            code: "invalid_response",
            message: `${this.#urls[index]}: ${error}`,
            retry: false,
          });
        }
      }
      // Nodes that are down need not be awaited for a read that half of all have refused.
      const isRefused =
        !request &&
        2 * failures.filter((it) => REFUSALS.includes(it.code)).length >= failures.length;
      if (
        isRefused ||
        !failures.some((failure) => failure.retry) ||
        Date.now() + pause > deadline
      ) {
        const { code, message } = failures.find((failure) => !failure.retry) ?? failures[0];
        throw new RollupError(code, message, { inDoubt: Boolean(request), request });
      }
      await sleep(pause);
    }
  }

  /**
   * Chooses the response to return among those that report a call's success at the same height, or
   * returns null if more nodes must report it.
   * @param {any[]} bodies @param {boolean} hasAskedAll
   */
  #agreed(bodies, hasAskedAll) {
    const outputs = bodies.map(({ result, events }) => JSON.stringify([result, events]));
    if (outputs.filter((it) => it === outputs.at(-1)).length >= this.#onSuccess)
      return bodies.at(-1);
    if (bodies.length < this.#onSuccess || !hasAskedAll) return null;
    // Honest nodes can differ, for example in the text of a result.
    return (
      (!this.#comparesResults && bodies.find((it) => "result" in it)) || {
        height: bodies[0].height,
      }
    );
  }

  /**
   * Simulates a call at each node in turn, and returns as soon as it would run at one. Throws if the
   * nodes refuse it, or if none has answered when the time is over. Nodes that have simulations
   * turned off let it pass, unless another refuses it.
   * @param {Hex} account @param {string} call
   */
  async requireSimulation(account, call) {
    const deadline = Date.now() + this.#timeout;
    for (let pause = 250; ; pause = longer(pause)) {
      const isFirst = pause === 250;
      const millis = isFirst ? SIMULATION_MILLIS : ATTEMPT_MILLIS;
      const failures = [];
      for (const index of this.#round()) {
        const failure = await this.#simulate(index, account, call, millis);
        if (!failure) return;
        failures.push(failure);
      }
      const refusals = failures.filter((it) => !it.retry && it.status !== 404);
      if (refusals.length === 0 && failures.some((it) => it.status === 404)) return;
      // Slow nodes get a second round in which to contradict a single refusal.
      const isRefused = refusals.length >= (isFirst ? this.#onFailure : 1);
      if (isRefused || !failures.some((it) => it.retry) || Date.now() + pause > deadline) {
        const { code, message } = refusals[0] ?? failures[0];
        throw new RollupError(code, message);
      }
      await sleep(pause);
    }
  }

  /**
   * Returns why a call would fail at a node, or null. The node may lag, so a refusal is checked
   * again on a state that has every confirmed write.
   * @param {number} index @param {Hex} account @param {string} call @param {number} millis
   */
  async #simulate(index, account, call, millis) {
    let refusal;
    for (const consistency of ["local", "linearizable"]) {
      const path = `simulations?account=${account}&consistency=${consistency}`;
      const { status, body } = await this.#send(index, path, call, millis);
      const failure = { ...this.#failure(index, status, body), status };
      // A postponed call waits in the pool until it can run.
      if (status === 200 || failure.message === "the state machine would postpone the transaction")
        return null;
      if (!REFUSALS.includes(failure.code)) return refusal ?? failure;
      refusal = failure;
    }
    return refusal;
  }

  /**
   * Asks all nodes at once, and throws within seconds unless one of them serves this chain.
   * @param {Hex} genesisHash
   */
  async requireChain(genesisHash) {
    const answers = this.#urls.map(async (url, index) => {
      const { status, body } = await this.#send(index, "info", undefined, PROBE_MILLIS);
      if (status !== 200 || typeof body.genesis_hash !== "string")
        throw new RollupError("unavailable", this.#failure(index, status, body).message);
      if (body.genesis_hash !== genesisHash)
        throw new RollupError(
          "other_chain",
          `the node at ${new URL(url).origin} has another chain`,
        );
    });
    await Promise.any(answers).catch((/** @type {AggregateError} */ { errors }) => {
      // A node that is down may still have this chain.
      throw errors.find((it) => it.code === "unavailable") ?? errors[0];
    });
  }

  /**
   * Asks all nodes at once, so that none can hide a fact. Returns the outcome that enough of them
   * report, with the lowest of their heights, or null.
   * @template {{ status: string, isSuccess: boolean, height: bigint }} T
   * @param {string} path
   * @param {(body: any, get: (path: string) => Promise<any>) => T | Promise<T>} accept may ask the
   *   same node for more
   */
  poll(path, accept) {
    /** @type {T[]} */
    const reports = [];
    const answers = this.#round().map(async (index) => {
      const get = async (/** @type {string} */ path) => (await this.#send(index, path)).body;
      const report = await accept(await get(path), get);
      reports.push(report);
      const agreeing = reports.filter((it) => it.status === report.status);
      check(report.status !== "pending" && agreeing.length >= this.#onFailure, "not confirmed");
      return agreeing.reduce((lowest, it) => (it.height < lowest.height ? it : lowest));
    });
    // Fewer suffice for a success that no node contradicts.
    return Promise.any(answers).catch(() =>
      reports.length >= this.#onSuccess && reports.every((it) => it.isSuccess) ? reports[0] : null,
    );
  }

  /** @param {number} index @param {string} path @param {string} [body] */
  #send(index, path, body, millis = ATTEMPT_MILLIS) {
    const url = this.#urls[index];
    const token = body && this.#tokens.get(url);
    const headers = token ? { Authorization: `Bearer ${token}` } : undefined;
    return send(`${url}/v0/${path}`, {
      method: body ? "POST" : "GET",
      body,
      headers,
      signal: AbortSignal.timeout(millis),
    });
  }

  /** @param {number} index @param {number} status @param {any} body @returns {Failure} */
  #failure = (index, status, { code, message }) => ({
    index,
    code: typeof code === "string" ? code : "unavailable",
    message:
      typeof message === "string"
        ? withoutClasses(message)
        : unreachable(this.#urls[index], `status ${status}`),
    retry: status >= 500 || status === 408 || status === 429,
  });

  /**
   * Makes a node that has answered the first to ask next time. If it was slow, the next node that
   * was not left recently takes that place instead.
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

  /** @param {number} index @param {string} reason */
  #leave(index, reason) {
    this.#leftAt.set(index, Date.now());
    console.warn(`switching away from node ${new URL(this.#urls[index]).origin}: ${reason}`);
  }
}

/**
 * Sends an HTTP request, and returns its status and JSON body. A missing or unreadable response is
 * reported as status 503.
 * @param {string} url @param {RequestInit} request
 */
async function send(url, request) {
  let status;
  try {
    const response = await fetch(url, { ...request, redirect: "error" });
    status = response.status;
    let length = 0;
    const limit = new TransformStream({
      transform(chunk, output) {
        check((length += chunk.length) <= MAX_RESPONSE_BYTES, "the response exceeds 32 MiB");
        output.enqueue(chunk);
      },
    });
    const json = await new Response(response.body?.pipeThrough(limit)).json();
    return { status, body: json ?? {} };
  } catch (caught) {
    const error = /** @type {Error & { cause?: { code?: string } }} */ (caught);
    const reason = request.signal?.aborted
      ? "no response in time"
      : error instanceof SyntaxError
        ? `status ${status} without JSON`
        : (error.cause?.code ?? error.message);
    return { status: 503, body: { message: unreachable(url, reason) } };
  }
}

// Sends an account's deposits and claims one after another, and waits for their outcomes.
import { bytesToHex } from "viem";
import { check } from "./bytes.js";
import { RollupError, walletFailure } from "./errors.js";
import { Journal } from "./journal.js";
import { sleep, within } from "./time.js";
import { Search } from "./transactions.js";

/** @import { Bridge } from "./bridge.js" */
/** @import { Context } from "./hotshot.js" */
/** @import { Deposit, Progress } from "./index.js" */
/** @import { Sent } from "./journal.js" */
/** @typedef {{ isFinal?: boolean, problem?: string, index?: bigint, deposit?: Deposit, delegated?: `0x${string}` }} Finding */

/**
 * The default time to wait for the outcome of a deposit or claim. Ethereum finalizes a block within
 * about 20 minutes.
 */
const TIMEOUT_MILLIS = 1_800_000;
const FIRST_POLL_MILLIS = 1000;
const LAST_POLL_MILLIS = 5000;
/**
 * The number of consecutive polls that must find a transaction failed before that is reported. They
 * outlast an L1 block of 12 s, which could undo the failure in a reorganization.
 */
const FAILED_POLLS = 13;

/**
 * For each chain and account, a promise that resolves when its next L1 transaction may be sent. All
 * clients share it, as they share the account's nonces.
 * @type {Map<string, Promise<unknown>>}
 */
const queues = new Map();

export class Payments {
  #bridge;
  #nodes;
  #timeout;

  /** @param {Bridge} bridge @param {Context} context */
  constructor(bridge, { nodes, options }) {
    this.#bridge = bridge;
    this.#nodes = nodes;
    this.#timeout = options.l1?.timeout ?? TIMEOUT_MILLIS;
    this.journal = new Journal(
      `hotshot4j ${bridge.address} ${bridge.wallet.account}`,
      options.storage,
    );
  }

  /**
   * @param {Pick<Sent, "gwei" | "claimed" | "input">} call
   * @param {Progress} progress
   * @param {() => Promise<unknown>} prepare runs once no other transaction waits to be mined
   */
  async pay(call, progress, prepare) {
    const key = `${this.#bridge.chainId} ${this.#bridge.wallet.account}`;
    const earlier = queues.get(key) ?? Promise.resolve();
    let release = () => {};
    const own = new Promise((resolve) => (release = () => resolve(null)));
    const end = earlier
      .then(() => own)
      .then(() => {
        if (queues.get(key) === end) queues.delete(key);
      });
    queues.set(key, end);
    try {
      await within(
        this.#timeout,
        earlier,
        "an earlier transaction is not mined; nothing was sent",
      ).catch(walletFailure);
      await prepare();
      return await this.follow(await this.#send(call, progress), progress, release);
    } finally {
      release();
    }
  }

  /** @param {Pick<Sent, "gwei" | "claimed" | "input">} call @param {Progress} progress */
  async #send(call, progress) {
    const [bridge, { wallet }] = [this.#bridge, this.#bridge];
    const gwei = call.claimed ? 0n : BigInt(call.gwei);
    // Only a failure before the wallet has the transaction is certain.
    await bridge.estimate(call.input, gwei);
    const block = Number(await wallet.ask("eth_blockNumber"));
    const leastNonce = Number(
      await wallet.ask("eth_getTransactionCount", wallet.account, "pending"),
    );
    /** @type {Sent} */
    const sent = {
      ...call,
      id: bytesToHex(crypto.getRandomValues(new Uint8Array(8))),
      block,
      leastNonce,
      others: [],
    };
    progress("signing");
    this.journal.add(sent);
    const hash = await bridge.send(call.input, gwei).catch((error) => {
      if (error.inDoubt) error.pending = sent.id;
      else this.journal.remove(sent.id);
      throw error;
    });
    if (typeof hash === "string") this.journal.update(sent, { hash });
    return sent;
  }

  /** @param {Sent} sent @param {Progress} progress @returns {Promise<Deposit | undefined>} */
  async follow(sent, progress, onMined = () => {}) {
    const search = new Search(this.#bridge, this.journal, sent);
    const began = Date.now();
    /** @type {Finding} */
    let last = { problem: "it is not mined" };
    for (let shown = "", failures = 0; Date.now() - began < this.#timeout;) {
      const step = last.index === undefined ? "mining" : "delivering";
      if (shown !== step + sent.hash) progress(step, sent.hash);
      shown = step + sent.hash;
      last = await this.#look(search, sent, last.index).catch((error) => ({
        index: last.index,
        problem: error.message,
      }));
      if (last.delegated) {
        const message = `the account's code (EIP-7702) may have made this deposit in ${last.delegated}`;
        const details = { inDoubt: true, transaction: last.delegated, pending: sent.id };
        throw new RollupError("timeout", message, details);
      }
      if (last.index !== undefined) onMined();
      failures = last.isFinal && last.problem ? failures + 1 : 0;
      if (last.isFinal && (!last.problem || failures >= FAILED_POLLS)) {
        this.journal.remove(sent.id);
        if (last.problem)
          throw new RollupError("reverted", last.problem, { transaction: sent.hash });
        return last.deposit;
      }
      await sleep(Math.min(LAST_POLL_MILLIS, FIRST_POLL_MILLIS + (Date.now() - began) / 30));
    }
    const details = { inDoubt: true, transaction: sent.hash, pending: sent.id };
    throw new RollupError(
      "timeout",
      `the transaction's outcome is not known yet: ${last.problem}`,
      details,
    );
  }

  /**
   * Checks the progress of a deposit or claim once. It asks the rollup's nodes before L1, because a
   * reorganization can change a deposit's index until they have delivered it.
   * @param {Search} search @param {Sent} sent @param {bigint} [expected] its index at the last poll
   * @returns {Promise<Finding>}
   */
  async #look(search, sent, expected) {
    const delivery = expected === undefined ? null : await this.#delivery(expected);
    const found = await search.poll();
    if (found && found !== "replaced" && "delegated" in found) return found;
    const index =
      found && found !== "replaced" ? this.#bridge.indexIn(found, BigInt(sent.gwei)) : undefined;
    // Anyone may have paid a claim meanwhile.
    if (sent.claimed && (index !== undefined || (await this.#bridge.isPaid(BigInt(sent.claimed)))))
      return { isFinal: true };
    if (!found) return { problem: "it is not mined" };
    if (found === "replaced")
      return { isFinal: true, problem: "the transaction was cancelled or replaced in the wallet" };
    if (found.status === "0x0")
      return { isFinal: true, problem: "the transaction has reverted on L1" };
    if (index === undefined) return { problem: "its receipt shows no such payment" };
    if (!delivery || index !== expected)
      return { index, problem: "it is mined, but too few nodes report its delivery" };
    const [height, refunded] = [delivery.height, delivery.status === "refunded"];
    return {
      isFinal: true,
      deposit: { index, transaction: found.transactionHash, refunded, height, proven: false },
    };
  }

  /** @param {bigint} index */
  #delivery = (index) =>
    this.#nodes.poll(`deposits?index=${index}`, ({ status, height }) => {
      check(["pending", "credited", "refunded"].includes(status), "it has no status");
      return { status, isSuccess: status === "credited", height: BigInt(height) };
    });
}

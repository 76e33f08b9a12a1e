// Waits until the outcome of a payment is final, and reports it.
import { check } from "./bytes.js";
import { RollupError } from "./errors.js";
import { sleep } from "./time.js";
import { Search } from "./transactions.js";

/** @import { Bridge } from "./bridge.js" */
/** @import { Deposit, Hex, Payout, Progress } from "./index.js" */
/** @import { Journal, Sent } from "./journal.js" */
/** @import { Nodes } from "./nodes.js" */
/** @import { Finding } from "./transactions.js" */
/**
 * @typedef {object} Turn The right to send the account's next transaction.
 * @property {(sent: Sent, search: Search) => Promise<void>} replace sends it again if it is stuck
 * @property {() => void} release
 */

const FIRST_POLL_MILLIS = 1000;
const LAST_POLL_MILLIS = 5000;
/** How long a viem account's transaction waits before the client considers replacing it. */
const REPLACEMENT_MILLIS = 30_000;

/** Waits for the next poll, longer as time passes. @param {number} began */
const pause = (began) =>
  sleep(Math.min(LAST_POLL_MILLIS, FIRST_POLL_MILLIS + (Date.now() - began) / 30));

/** @param {Sent["delivery"] & {}} delivery @param {Hex} [transaction] @returns {Deposit} */
export const depositOf = ({ index, height, refunded }, transaction) => ({
  index: BigInt(index),
  transaction,
  refunded,
  height: BigInt(height),
  proven: false,
});

export class Outcomes {
  #bridge;
  #journal;
  #timeout;
  #nodes;

  /** @param {Bridge} bridge @param {Journal} journal @param {number} timeout @param {Nodes} [nodes] */
  constructor(bridge, journal, timeout, nodes) {
    this.#bridge = bridge;
    this.#journal = journal;
    this.#timeout = timeout;
    this.#nodes = nodes;
  }

  /** @param {Sent} sent */
  search = (sent) => new Search(this.#bridge, this.#journal, sent, Date.now() + this.#timeout);

  /**
   * Waits until L1 has finalized a transaction's outcome, and the rollup has delivered a deposit.
   * @param {Sent} sent @param {Progress} progress
   * @param {Turn} [turn] lets it replace a stuck transaction; without it, nothing is sent
   * @returns {Promise<Deposit | Payout>}
   */
  async follow(sent, progress, turn) {
    const [search, began] = [this.search(sent), Date.now()];
    let [shown, problem, offeredAt] = ["", "it is not mined", began];
    /** @param {Parameters<Progress>} step */
    function show(...step) {
      if (shown !== `${step}`) progress(...step);
      shown = `${step}`;
    }
    /** @param {Error} error */
    const note = (error) => void (problem = error.message);

    for (show("mining", sent.hash); Date.now() - began < this.#timeout; await pause(began)) {
      const found = await search.poll().catch(note);
      if (found === undefined) continue;
      if (found) turn?.release();
      if (found?.is === "deposited") show("delivering", found.transaction);
      else if (found?.is === "done") show("finalizing", found.transaction);
      else show("mining", sent.hash);

      problem = found ? "L1 has not finalized it" : "it is not mined";
      if (found?.isFinal) {
        const outcome = await this.#conclude(sent, found);
        if (outcome) return outcome;
        problem = "it is final on L1, but too few nodes report its delivery";
      } else if (!found && turn && Date.now() - offeredAt >= REPLACEMENT_MILLIS) {
        await turn.replace(sent, search).catch(note);
        offeredAt = Date.now();
      }
    }
    const details = { inDoubt: true, transaction: sent.hash, pending: sent.id };
    throw new RollupError(
      "timeout",
      `the transaction's outcome is not known yet: ${problem}`,
      details,
    );
  }

  /**
   * Returns false as soon as L1's latest block lacks a payout, and true once L1 has finalized it.
   * @param {Pick<Sent, "gwei" | "input">} payment @param {Progress} progress
   */
  async isDoneByOther(payment, progress) {
    const began = Date.now();
    const search = this.search({ ...payment, id: "", block: 0, leastNonce: 0, others: [] });
    for (let isFirst = true; Date.now() - began < this.#timeout; isFirst = false) {
      // Only the first failure ends the wait.
      const found = await search
        .poll()
        .catch((error) => (isFirst ? Promise.reject(error) : undefined));
      if (found === null) return false;
      if (found?.isFinal) return true;
      if (isFirst) progress("finalizing");
      await pause(began);
    }
    const message = "another transaction has done this, but L1 has not finalized it yet; try again";
    throw new RollupError("timeout", message);
  }

  /**
   * Returns or throws the outcome of a finding that is final, and ends the journal's entry. Returns
   * nothing while a deposit waits for its delivery.
   * @param {Sent} sent @param {Finding} found @returns {Promise<Deposit | Payout | undefined>}
   */
  async #conclude(sent, found) {
    switch (found.is) {
      case "failed":
        if (sent.hasOpenAttempt) {
          this.#journal.update(sent, { hash: undefined, nonce: undefined, offer: undefined });
          const message = `${found.problem}, but an earlier one with this id may still be mined`;
          throw new RollupError("reverted", message, { inDoubt: true, pending: sent.id });
        }
        this.#journal.remove(sent.id, "failed");
        throw new RollupError("reverted", found.problem, { transaction: sent.hash });
      case "ambiguous": {
        const { index, transaction } = found;
        const advice =
          sent.order === undefined
            ? "check whether it is this one"
            : "a repeat takes it as this order's; if it is another, pay with a new id";
        // With a known nonce, the queue is searched only once that nonce is used.
        const risk =
          sent.nonce === undefined || sent.hasOpenAttempt
            ? ". The original may still be mined and pay again; cancel it in the wallet"
            : "";
        const message = `another transaction has made an equal deposit from this account, number ${index}: ${advice}${risk}`;
        this.#journal.update(sent, { named: `${index}` });
        throw new RollupError("timeout", message, { inDoubt: true, transaction, pending: sent.id });
      }
      case "done":
        this.#journal.finish(sent);
        return found.transaction
          ? { alreadyDone: false, transaction: found.transaction }
          : { alreadyDone: true };
      case "deposited":
        return this.#delivered(sent, found);
    }
  }

  /** @param {Sent} sent @param {Finding & { is: "deposited" }} found */
  async #delivered(sent, { index, transaction, isFrozen }) {
    // A freeze undoes the blocks above the anchor, whatever the nodes report of them.
    const next = isFrozen ? await this.#bridge.read("next").catch(() => null) : undefined;
    if (next === null) return;
    const isUndone = isFrozen && index >= next;
    const report = isUndone ? null : await this.#report(index);
    if (report) {
      const refunded = report.status === "refunded";
      const delivery = { index: `${index}`, height: `${report.height}`, refunded };
      this.#journal.finish(sent, delivery);
      return depositOf(delivery, transaction);
    }
    if (!isFrozen) return;
    this.#journal.remove(sent.id);
    const message = isUndone
      ? `the bridge has been frozen without crediting deposit ${index}; take its refund`
      : `deposit ${index} was delivered, and the bridge has been frozen since; take what is due`;
    throw new RollupError("frozen", message, { transaction });
  }

  /** @param {bigint} index */
  #report = (index) =>
    this.#nodes?.poll(`deposits?index=${index}`, ({ status, height }) => {
      check(["pending", "credited", "refunded"].includes(status), "it has no status");
      return { status, isSuccess: status === "credited", height: BigInt(height) };
    });
}

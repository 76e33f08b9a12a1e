// Sends an account's deposits and payouts one after another, and waits for their outcomes.
import { bytesToHex, stringify } from "viem";
import { callOf } from "./abi.js";
import { check } from "./bytes.js";
import { RollupError, walletFailure } from "./errors.js";
import { Journal } from "./journal.js";
import { Sender } from "./sender.js";
import { sleep, within } from "./time.js";
import { Search, weiOf } from "./transactions.js";

/** @import { Bridge } from "./bridge.js" */
/** @import { BridgeContext } from "./hotshot.js" */
/** @import { Deposit, Hex, Payout, Progress } from "./index.js" */
/** @import { Sent } from "./journal.js" */
/** @import { Finding } from "./transactions.js" */
/** @typedef {Pick<Sent, "gwei" | "input" | "order">} Payment */
/**
 * @typedef {object} Turn The right to send the account's next transaction.
 * @property {() => Promise<unknown>} prepare throws if the payment must not be sent now
 * @property {() => void} release
 */

/**
 * The default time to wait for the outcome of a payment. Ethereum finalizes a block within about 20
 * minutes.
 */
const TIMEOUT_MILLIS = 1_800_000;
const FIRST_POLL_MILLIS = 1000;
const LAST_POLL_MILLIS = 5000;
/** How long a viem account's transaction waits before the client considers replacing it. */
const REPLACEMENT_MILLIS = 30_000;

/**
 * For each chain and account, a promise that resolves when its next L1 transaction may be sent. All
 * clients share it, as they share the account's nonces.
 * @type {Map<string, Promise<unknown>>}
 */
const queues = new Map();

/** Waits for the next poll, longer as time passes. @param {number} began */
const pause = (began) =>
  sleep(Math.min(LAST_POLL_MILLIS, FIRST_POLL_MILLIS + (Date.now() - began) / 30));

/** @param {Pick<Sent, "gwei" | "input">} payment */
const transactionOf = (payment) => ({ input: payment.input, wei: weiOf(payment) });

/** @param {Sent["delivery"] & {}} delivery @param {Hex} [transaction] @returns {Deposit} */
const depositOf = ({ index, height, refunded }, transaction) => ({
  index: BigInt(index),
  transaction,
  refunded,
  height: BigInt(height),
  proven: false,
});

export class Payments {
  #bridge;
  #nodes;
  #sender;
  #timeout;

  /** @param {Bridge} bridge @param {BridgeContext} context */
  constructor(bridge, { nodes, options }) {
    this.#bridge = bridge;
    this.#nodes = nodes;
    this.#sender = new Sender(bridge, options.l1?.maxGasPrice);
    this.#timeout = options.l1?.timeout ?? TIMEOUT_MILLIS;
    this.journal = new Journal(
      `hotshot4j ${bridge.address} ${bridge.wallet.account}`,
      options.storage,
    );
  }

  /**
   * Makes a deposit. For an order that has been tried before, it sends only what cannot pay twice.
   * @param {Payment} payment @param {Progress} progress @param {Turn["prepare"]} prepare
   */
  async deposit(payment, progress, prepare) {
    const outcome = await this.#inTurn(prepare, async (turn) => {
      for (;;) {
        const earlier = this.#attemptOf(payment);
        if (earlier?.delivery) return depositOf(earlier.delivery, earlier.hash);
        const made = earlier ? await this.#toResume(earlier) : await this.#madeElsewhere(payment);
        if (made) this.journal.add(made);
        const sent = made ?? (await this.#send(payment, progress, prepare, earlier));
        if (sent) return this.follow(sent, progress, turn);
      }
    }).catch((error) => {
      // A repeat that fails must not look as if the order's earlier attempt had failed too.
      const isOpen =
        error instanceof RollupError && !(error.code === "frozen" && error.transaction);
      const last = isOpen && this.#attemptOf(payment);
      if (last && !last.delivery && last.end !== "failed") {
        this.journal.add({ ...last, end: undefined });
        Object.assign(error, { inDoubt: true, pending: last.id });
      }
      throw error;
    });
    return /** @type {Deposit} */ (outcome);
  }

  /** @param {Payment} payment */
  #attemptOf({ order, gwei, input }) {
    const earlier = order === undefined ? undefined : this.journal.attemptOf(order);
    check(
      !earlier || (earlier.gwei === gwei && earlier.input === input),
      `the id ${order} has been used with another amount or other data`,
    );
    return earlier;
  }

  /** Returns an order's last attempt to follow, unless a new one is safe and needed. @param {Sent} earlier */
  async #toResume(earlier) {
    const call = callOf(earlier.input);
    const isGuarded = call?.kind === "deposit" && call.id;
    const isOver =
      earlier.end === "failed" || (isGuarded && !earlier.offer && !(await this.#isKnown(earlier)));
    if (isOver && !(await this.#search(earlier).mayBePaid())) return;
    return { ...earlier, end: undefined, taken: earlier.named };
  }

  /** Returns an entry for an order that the bridge knows, although the journal does not. @param {Payment} payment */
  async #madeElsewhere(payment) {
    const call = callOf(payment.input);
    if (call?.kind !== "deposit" || !call.id) return;
    const { number } = await this.#bridge.block("latest");
    const known = await this.#bridge.read(
      "depositOf",
      [this.#bridge.wallet.account, call.id],
      number,
    );
    if (known === 0n) return;
    const { value } = await this.#bridge.messages(known - 1n, number, number).next();
    check(
      value?.gwei === BigInt(payment.gwei) && value.data === call.data,
      `the id ${payment.order} has been used with another amount or other data`,
    );
    return this.#entry(payment);
  }

  /**
   * Makes a call that the bridge accepts only once, unless another transaction makes it.
   * @param {Payment} payment @param {Progress} progress @param {Turn["prepare"]} prepare
   * @returns {Promise<Payout>}
   */
  async payOut(payment, progress, prepare) {
    const subject = stringify(callOf(payment.input));
    for (const earlier of this.journal.list()) {
      if (stringify(callOf(earlier.input)) === subject && (await this.#isKnown(earlier)))
        return /** @type {Payout} */ (await this.follow(earlier, progress));
    }
    if (await this.#isDoneByOther(payment, progress)) return { alreadyDone: true };
    try {
      const outcome = await this.#inTurn(prepare, async (turn) =>
        this.follow(
          /** @type {Sent} */ (await this.#send(payment, progress, prepare)),
          progress,
          turn,
        ),
      );
      return /** @type {Payout} */ (outcome);
    } catch (error) {
      const isCertain = error instanceof RollupError && !error.inDoubt;
      if (isCertain && (await this.#isDoneByOther(payment, progress).catch(() => false)))
        return { alreadyDone: true };
      throw error;
    }
  }

  /**
   * Returns false as soon as L1's latest block lacks a payout, and true once L1 has finalized it.
   * @param {Payment} payment @param {Progress} progress
   */
  async #isDoneByOther(payment, progress) {
    const began = Date.now();
    const search = this.#search({ ...payment, id: "", block: 0, leastNonce: 0, others: [] });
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

  /** Whether the provider has an entry's transaction, mined or not. @param {Sent} sent */
  #isKnown = async ({ hash }) =>
    Boolean(hash && (await this.#bridge.wallet.ask("eth_getTransactionByHash", hash)));

  /** @param {Sent} sent */
  #search = (sent) => new Search(this.#bridge, this.journal, sent, Date.now() + this.#timeout);

  /**
   * Runs a task once no other transaction of the account waits to be mined.
   * @template T @param {Turn["prepare"]} prepare @param {(turn: Turn) => Promise<T>} task
   */
  async #inTurn(prepare, task) {
    const key = `${this.#bridge.chainId} ${this.#bridge.wallet.account}`;
    const earlier = queues.get(key) ?? Promise.resolve();
    const { promise: own, resolve } = Promise.withResolvers();
    const release = () => resolve(null);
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
      return await task({ prepare, release });
    } finally {
      release();
    }
  }

  /** @param {Payment} payment @returns {Promise<Sent>} */
  async #entry(payment) {
    const finalized = (await this.#bridge.block("finalized")).number;
    const { number: block, time } = await this.#bridge.block("latest");
    const id = bytesToHex(crypto.getRandomValues(new Uint8Array(8)));
    return { ...payment, id, block, time: Number(time), finalized, leastNonce: 0, others: [] };
  }

  /**
   * Records a transaction, and sends it. Returns nothing if another tab or process has tried the
   * same order meanwhile.
   * @param {Payment} payment @param {Progress} progress @param {Turn["prepare"]} prepare
   * @param {Sent} [earlier] the order's last attempt
   */
  async #send(payment, progress, prepare, earlier) {
    // Only a failure before the wallet has the transaction is certain.
    await prepare();
    const entry = await this.#entry(payment);
    const { send, ...prepared } = await this.#sender.prepare(transactionOf(payment));
    // `prepare` may have waited for the user, who may have paid by hand.
    if (earlier && (await this.#search(earlier).mayBePaid())) return;
    progress("signing");
    if (stringify(this.#attemptOf(payment)) !== stringify(earlier)) return;
    const sent = { ...entry, ...prepared };
    if (earlier) {
      const { id, block, time, finalized, leastNonce, others, end } = earlier;
      const hasOpenAttempt = end !== "failed";
      Object.assign(sent, { id, block, time, finalized, leastNonce, others, hasOpenAttempt });
    }
    // A payout is harmless twice, so a failing storage must not keep a user from their ether.
    if (weiOf(payment) > 0n) this.journal.addDurably(sent);
    else this.journal.add(sent);
    const hash = await send().catch((error) => {
      if (error.inDoubt) error.pending = sent.id;
      else this.journal.undo(sent, earlier);
      throw error;
    });
    if (typeof hash === "string") this.journal.update(sent, { hash });
    return sent;
  }

  /**
   * Waits until L1 has finalized a transaction's outcome, and the rollup has delivered a deposit.
   * @param {Sent} sent @param {Progress} progress
   * @param {Turn} [turn] lets it replace a stuck transaction; without it, nothing is sent
   * @returns {Promise<Deposit | Payout>}
   */
  async follow(sent, progress, turn) {
    const [search, began] = [this.#search(sent), Date.now()];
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
        await this.#replace(sent, search, turn).catch(note);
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

  /** @param {Sent} sent @param {Search} search @param {Turn} turn */
  async #replace(sent, search, { prepare }) {
    const replacement = await this.#sender.replace(transactionOf(sent), sent);
    if (!replacement) return;
    await prepare();
    if (await search.mayBePaid()) return;
    this.journal.update(sent, { hash: await replacement.send(), offer: replacement.offer });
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
          this.journal.update(sent, { hash: undefined, nonce: undefined, offer: undefined });
          const message = `${found.problem}, but an earlier one with this id may still be mined`;
          throw new RollupError("reverted", message, { inDoubt: true, pending: sent.id });
        }
        this.journal.remove(sent.id, "failed");
        throw new RollupError("reverted", found.problem, { transaction: sent.hash });
      case "ambiguous": {
        const { index, transaction } = found;
        const advice =
          sent.order === undefined
            ? "check whether it is this one"
            : "a repeat takes it as this order's; if it is another, pay with a new id";
        const message = `another transaction has made an equal deposit from this account, number ${index}: ${advice}`;
        this.journal.update(sent, { named: `${index}` });
        throw new RollupError("timeout", message, { inDoubt: true, transaction, pending: sent.id });
      }
      case "done":
        this.journal.finish(sent);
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
      this.journal.finish(sent, delivery);
      return depositOf(delivery, transaction);
    }
    if (!isFrozen) return;
    this.journal.remove(sent.id);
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

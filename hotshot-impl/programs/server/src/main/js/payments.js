// Sends an account's deposits and payouts one after another, and each order at most once.
import { bytesToHex, stringify } from "viem";
import { callOf } from "./abi.js";
import { check } from "./bytes.js";
import { RollupError, walletFailure } from "./errors.js";
import { Journal } from "./journal.js";
import { Outcomes, depositOf } from "./outcomes.js";
import { Sender } from "./sender.js";
import { within } from "./time.js";
import { weiOf } from "./transactions.js";

/** @import { Bridge } from "./bridge.js" */
/** @import { BridgeContext } from "./hotshot.js" */
/** @import { Deposit, Payout, Progress } from "./index.js" */
/** @import { Sent } from "./journal.js" */
/** @import { Turn } from "./outcomes.js" */
/** @import { Search } from "./transactions.js" */
/** @typedef {Pick<Sent, "gwei" | "input" | "order">} Payment */
/** @typedef {() => Promise<unknown>} Prepare Throws if a payment must not be sent now. */

/**
 * The default time to wait for the outcome of a payment. Ethereum finalizes a block within about 20
 * minutes.
 */
const TIMEOUT_MILLIS = 1_800_000;

/**
 * For each chain and account, a promise that resolves when its next L1 transaction may be sent. All
 * clients share it, as they share the account's nonces.
 * @type {Map<string, Promise<unknown>>}
 */
const queues = new Map();

/** @param {Pick<Sent, "gwei" | "input">} payment */
const transactionOf = (payment) => ({ input: payment.input, wei: weiOf(payment) });

export class Payments {
  #bridge;
  #sender;
  #timeout;

  /** @param {Bridge} bridge @param {BridgeContext} context */
  constructor(bridge, { nodes, options }) {
    this.#bridge = bridge;
    this.#sender = new Sender(bridge, options.l1?.maxGasPrice);
    this.#timeout = options.l1?.timeout ?? TIMEOUT_MILLIS;
    this.journal = new Journal(
      `hotshot4j ${bridge.address} ${bridge.wallet.account}`,
      options.storage,
    );
    this.outcomes = new Outcomes(bridge, this.journal, this.#timeout, nodes);
  }

  /**
   * Makes a deposit. For an order that has been tried before, it sends only what cannot pay twice.
   * @param {Payment} payment @param {Progress} progress @param {Prepare} prepare
   */
  async deposit(payment, progress, prepare) {
    const outcome = await this.#inTurn(prepare, async (turn) => {
      for (;;) {
        const earlier = this.#attemptOf(payment);
        if (earlier?.delivery) return depositOf(earlier.delivery, earlier.hash);
        const made = earlier ? await this.#toResume(earlier) : await this.#madeElsewhere(payment);
        if (made) this.journal.add(made);
        const sent = made ?? (await this.#send(payment, progress, prepare, earlier));
        if (sent) return this.outcomes.follow(sent, progress, turn);
      }
    }).catch((error) => {
      // A repeat that fails must not look as if the order's earlier attempt had failed too.
      const isOpen =
        error instanceof RollupError && !(error.code === "frozen" && error.transaction);
      const last = isOpen && this.#attemptOf(payment);
      if (last && !last.delivery && last.end !== "failed") {
        this.journal.add({ ...last, end: undefined });
        if (!error.inDoubt) error.message += "; an earlier attempt with this id may still pay";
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
    if (isOver && !(await this.outcomes.search(earlier).mayBePaid())) return;
    const { named } = earlier;
    const isFree = named && !this.journal.isOfOther(earlier, { index: BigInt(named) });
    return { ...earlier, end: undefined, taken: isFree ? named : undefined };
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
   * @param {Payment} payment @param {Progress} progress @param {Prepare} prepare
   * @returns {Promise<Payout>}
   */
  async payOut(payment, progress, prepare) {
    const subject = stringify(callOf(payment.input));
    for (const earlier of this.journal.list()) {
      if (stringify(callOf(earlier.input)) === subject && (await this.#isKnown(earlier)))
        return /** @type {Payout} */ (await this.outcomes.follow(earlier, progress));
    }
    if (await this.outcomes.isDoneByOther(payment, progress)) return { alreadyDone: true };
    try {
      const outcome = await this.#inTurn(prepare, async (turn) =>
        this.outcomes.follow(
          /** @type {Sent} */ (await this.#send(payment, progress, prepare)),
          progress,
          turn,
        ),
      );
      return /** @type {Payout} */ (outcome);
    } catch (error) {
      const isCertain = error instanceof RollupError && !error.inDoubt;
      if (isCertain && (await this.outcomes.isDoneByOther(payment, progress).catch(() => false)))
        return { alreadyDone: true };
      throw error;
    }
  }

  /** Whether the provider has an entry's transaction, mined or not. @param {Sent} sent */
  #isKnown = async ({ hash }) =>
    Boolean(hash && (await this.#bridge.wallet.ask("eth_getTransactionByHash", hash)));

  /**
   * Runs a task once no other transaction of the account waits to be mined.
   * @template T @param {Prepare} prepare @param {(turn: Turn) => Promise<T>} task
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
      return await task({
        release,
        replace: (sent, search) => this.#replace(sent, search, prepare),
      });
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
   * @param {Payment} payment @param {Progress} progress @param {Prepare} prepare
   * @param {Sent} [earlier] the order's last attempt
   */
  async #send(payment, progress, prepare, earlier) {
    // Only a failure before the wallet has the transaction is certain.
    await prepare();
    const entry = await this.#entry(payment);
    const { send, ...prepared } = await this.#sender.prepare(transactionOf(payment));
    // `prepare` may have waited for the user, who may have paid by hand.
    if (earlier && (await this.outcomes.search(earlier).mayBePaid())) return;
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

  /** @param {Sent} sent @param {Search} search @param {Prepare} prepare */
  async #replace(sent, search, prepare) {
    const replacement = await this.#sender.replace(transactionOf(sent), sent);
    if (!replacement) return;
    await prepare();
    if (await search.mayBePaid()) return;
    this.journal.update(sent, { hash: await replacement.send(), offer: replacement.offer });
  }
}

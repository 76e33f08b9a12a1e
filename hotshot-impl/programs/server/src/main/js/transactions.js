// Finds what has become of a transaction, which a wallet may replace, or send without telling.
import { parseGwei, stringify } from "viem";
import { callOf } from "./abi.js";
import { check } from "./bytes.js";

/** @import { Hex, RpcTransaction, RpcTransactionReceipt } from "viem" */
/** @import { DepositCall, PayoutCall } from "./abi.js" */
/** @import { Bridge, Message } from "./bridge.js" */
/** @import { Journal, Sent } from "./journal.js" */
/**
 * @typedef {{ is: "deposited", index: bigint, transaction?: Hex, isFrozen?: boolean }
 *   | { is: "ambiguous", index: bigint, transaction?: Hex }
 *   | { is: "done", transaction?: Hex }
 *   | { is: "failed", problem: string }} Finding
 * What L1 shows of a payment. "ambiguous" names an equal deposit of the account that may or may not
 * be this one. "done" is for a payout, and has a transaction only if the client's own has made it.
 * @typedef {{ index: bigint, block: number, time: bigint, transaction?: RpcTransaction }} EqualDeposit
 */

/** How far before its own block an entry without `finalized` is looked for: four epochs. */
const REORGANIZATION_BLOCKS = 128;
/** The most blocks that are read to find the speed-up of a payout. */
const SPEED_UP_BLOCKS = 16;

/** Returns the ether that a payment sends along. @param {Pick<Sent, "input" | "gwei">} sent */
export const weiOf = ({ input, gwei }) =>
  callOf(input)?.kind === "deposit" ? parseGwei(gwei) : 0n;

/**
 * Searches L1 for the outcome of one payment. It needs neither logs nor old states, which a provider
 * may lack without saying so. See doc/design/payments.md.
 */
export class Search {
  #bridge;
  #wallet;
  #journal;
  #sent;
  #call;
  #deadline;
  #head = 0;
  #finalized = 0;
  /**
   * The latest finding, and the block in which it was first made.
   * @type {{ finding: string, number: number, hash: Hex } | undefined}
   */
  #first;
  /** The first message that has not been read in a finalized block. @type {bigint | undefined} */
  #unread;
  /** The equal deposits before that message. @type {EqualDeposit[]} */
  #equal = [];
  /** The transactions of deposits, by block hash and index. @type {Map<string, RpcTransaction>} */
  #carriers = new Map();
  /** The last block that is known to have no speed-up of a payout. */
  #searched;

  /**
   * @param {Bridge} bridge @param {Journal} journal @param {Sent} sent
   * @param {number} deadline the time at which to stop reading a long queue
   */
  constructor(bridge, journal, sent, deadline) {
    this.#bridge = bridge;
    this.#wallet = bridge.wallet;
    this.#journal = journal;
    this.#sent = sent;
    this.#call = /** @type {DepositCall | PayoutCall} */ (callOf(sent.input));
    this.#deadline = deadline;
    this.#searched = sent.block;
  }

  /**
   * Returns what L1's latest block shows, and whether L1 has finalized that; or null if the
   * transaction can still be mined. Throws if the wallet fails or is on another chain.
   */
  async poll() {
    const head = await this.#begin();
    await this.#learnNonce();
    const finding = await this.#look(head.number);
    const isFinal = finding !== null && (await this.#isFinal(stringify(finding), head));
    await this.#bridge.requireChain();
    if (
      finding?.is === "deposited" &&
      finding.transaction &&
      finding.transaction !== this.#sent.hash
    )
      this.#journal.update(this.#sent, { hash: finding.transaction });
    return finding && { ...finding, isFinal };
  }

  /** Whether L1's latest block has this payment, or one that may be it. Ask before sending again. */
  async mayBePaid() {
    const [call, { number }] = [this.#call, await this.#begin()];
    if (call.kind !== "deposit") return this.#bridge.isDone(call, number);
    return Boolean((await this.#byId(call, number)) ?? (await this.#inQueue(call, number)));
  }

  async #begin() {
    await this.#bridge.requireChain();
    const finalized = await this.#bridge.block("finalized");
    const head = await this.#bridge.block("latest");
    [this.#head, this.#finalized] = [head.number, Math.min(finalized.number, head.number)];
    return head;
  }

  /** @param {string} finding @param {{ number: number, hash: Hex }} head */
  async #isFinal(finding, { number, hash }) {
    // This works even if the provider lacks the state of the finalized block.
    const first = this.#first?.finding === finding ? this.#first : undefined;
    const isOld = first && first.number <= this.#finalized;
    if (isOld && (await this.#bridge.block(first.number)).hash === first.hash) return true;
    if (!first || isOld) this.#first = { finding, number, hash };
    return finding === stringify(await this.#look(this.#finalized).catch(() => null));
  }

  /** @param {number} at @returns {Promise<Finding | null>} */
  async #look(at) {
    const call = this.#call;
    if (call.kind !== "deposit") return this.#payout(call, at);
    const finding = await this.#deposit(call, at);
    const isFrozen =
      finding?.is === "deposited" &&
      (await this.#bridge.isFrozen(this.#head)) &&
      (await this.#bridge.isFrozen(at));
    return isFrozen ? { ...finding, isFrozen } : finding;
  }

  /** @param {PayoutCall} call @param {number} at @returns {Promise<Finding | null>} */
  async #payout(call, at) {
    let receipt = await this.#receipt(at);
    const failure = await this.#failure(receipt, at);
    if (!(await this.#bridge.isDone(call, at))) {
      if (!failure) this.#searched = Math.max(this.#searched, at);
      return failure;
    }
    if (!receipt && failure && (await this.#findSpeedUp(at))) receipt = await this.#receipt(at);
    const isOwn = receipt && this.#bridge.logsIn(receipt).length > 0;
    return { is: "done", transaction: isOwn ? this.#sent.hash : undefined };
  }

  /** Takes a recent, equal transaction with the payout's nonce as its own. @param {number} at */
  async #findSpeedUp(at) {
    for (let number = at; number > Math.max(this.#searched, at - SPEED_UP_BLOCKS); number--) {
      const { transactions } = await this.#bridge.block(number, true);
      const own = transactions.find(
        (it) => this.#isAlike(it) && Number(it.nonce) === this.#sent.nonce,
      );
      if (!own) continue;
      this.#journal.update(this.#sent, { hash: own.hash });
      return true;
    }
    this.#searched = Math.max(this.#searched, at);
    return false;
  }

  /** @param {DepositCall} call @param {number} at @returns {Promise<Finding | null>} */
  async #deposit(call, at) {
    const sent = this.#sent;
    const receipt = await this.#receipt(at);
    const [index] = receipt ? this.#bridge.depositsIn(receipt, BigInt(sent.gwei)) : [];
    if (index !== undefined) return { is: "deposited", index, transaction: sent.hash };
    const byId = await this.#byId(call, at);
    if (byId) return byId;
    const failure = await this.#failure(receipt, at);
    if (!failure && !receipt && sent.nonce !== undefined) return null;
    const found = await this.#inQueue(call, at);
    if (found === "undecided") return null;
    return found ?? failure;
  }

  /**
   * Returns why the transaction cannot make the payment after this block, or null. Only a high count
   * of nonces proves anything, because some providers answer zero for a state that they lack.
   * @param {RpcTransactionReceipt | null} receipt @param {number} at
   * @returns {Promise<Finding | null>}
   */
  async #failure(receipt, at) {
    const { nonce } = this.#sent;
    if (receipt?.status === "0x0")
      return { is: "failed", problem: "the transaction has reverted on L1" };
    if (receipt || nonce === undefined || !((await this.#bridge.nonce(at)) > nonce)) return null;
    return { is: "failed", problem: "the transaction was cancelled or replaced in the wallet" };
  }

  /**
   * Returns the transaction's receipt if it is in the chain up to this block. Wallets and providers
   * cache receipts, also of blocks that a reorganization has removed.
   * @param {number} at @returns {Promise<RpcTransactionReceipt | null>}
   */
  async #receipt(at) {
    const { hash } = this.#sent;
    const receipt = hash && (await this.#wallet.ask("eth_getTransactionReceipt", hash));
    if (!receipt?.blockNumber || Number(receipt.blockNumber) > at) return null;
    const block = await this.#bridge.block(Number(receipt.blockNumber));
    return block.hash === receipt.blockHash ? receipt : null;
  }

  async #learnNonce() {
    const sent = this.#sent;
    if (!sent.hash || sent.nonce !== undefined) return;
    const own = await this.#wallet.ask("eth_getTransactionByHash", sent.hash);
    if (own && this.#isAlike(own)) this.#journal.update(sent, { nonce: Number(own.nonce) });
  }

  /** @param {DepositCall} call @param {number} at @returns {Promise<Finding | undefined>} */
  async #byId(call, at) {
    if (!call.id) return;
    const head = this.#head;
    const index =
      (await this.#bridge.read("depositOf", [this.#wallet.account, call.id], head)) - 1n;
    const { value } = index < 0n ? {} : await this.#bridge.messages(BigInt(index), at, head).next();
    if (!value || !this.#isEqual(call, value)) return;
    const { transaction } = await this.#located(value);
    return { is: "deposited", index: value.index, transaction: transaction?.hash };
  }

  /**
   * Looks for the deposit in the bridge's queue, which has it whoever has sent the transaction. It is
   * "undecided" while a newer entry of the journal may claim the only candidate.
   * @param {DepositCall} call @param {number} at @returns {Promise<Finding | "undecided" | undefined>}
   */
  async #inQueue(call, at) {
    /** @type {Finding | "undecided" | undefined} */
    let found;
    for (const deposit of await this.#equalDeposits(call, at)) {
      const [is, { index }] = [this.#relationTo(deposit), deposit];
      const transaction = deposit.transaction?.hash;
      if (is === "deposited") return { is, index, transaction };
      if (is === "undecided") found = is;
      if (is === "ambiguous") found ??= { is, index, transaction };
    }
    return found;
  }

  /** @param {EqualDeposit} deposit */
  #relationTo({ index, block, time, transaction: it }) {
    const sent = this.#sent;
    if (it && it.hash === sent.hash) return "deposited";
    const nonce = it?.from.toLowerCase() === this.#wallet.account ? Number(it.nonce) : undefined;
    const marks = { index, hash: it?.hash, nonce: nonce === sent.nonce ? undefined : nonce };
    if (this.#journal.isOfOther(sent, marks)) return "unrelated";
    if (sent.taken === `${index}`) return "deposited";
    if (it && nonce !== undefined) {
      if (nonce < sent.leastNonce && nonce !== sent.nonce) return "unrelated";
      if (this.#isAlike(it) && nonce === (sent.nonce ?? nonce))
        return this.#journal.mayBeOfNewer(sent, nonce) ? "undecided" : "deposited";
      const other = it.to?.toLowerCase() === this.#bridge.address ? callOf(it.input) : undefined;
      if (other?.kind === "deposit" && other.id && !this.#isAlike(it)) return "unrelated";
    }
    // A reorganization uses block numbers again, but not their times.
    const isLater = block > sent.block || time > (sent.time ?? Infinity);
    return isLater ? "ambiguous" : "unrelated";
  }

  /**
   * Returns the account's equal deposits up to a block, from the last one that was final when the
   * payment began. A reorganization can put the payment into any later block.
   * @param {DepositCall} call @param {number} at
   */
  async #equalDeposits(call, at) {
    const { block, finalized = block - REORGANIZATION_BLOCKS } = this.#sent;
    this.#unread ??= await this.#bridge.firstAfter(finalized, this.#head);
    /** @type {EqualDeposit[]} */
    const recent = [];
    for (const until of new Set([this.#finalized, at])) {
      for await (const message of this.#bridge.messages(this.#unread, until, this.#head)) {
        check(Date.now() < this.#deadline, "the bridge's queue has not been read to its end");
        const isFinal = until === this.#finalized;
        if (this.#isEqual(call, message))
          (isFinal ? this.#equal : recent).push(await this.#located(message));
        if (isFinal) this.#unread = message.index + 1n;
      }
    }
    return [...this.#equal, ...recent].filter((it) => it.block <= at);
  }

  /**
   * Finds a deposit's block, and its transaction unless that has reached the account through another
   * contract.
   * @param {Message} message @returns {Promise<EqualDeposit>}
   */
  async #located({ index, gwei }) {
    const block = await this.#bridge.blockOf(index, this.#head);
    const { hash, time } = await this.#bridge.block(block);
    const key = `${hash} ${index}`;
    const all = this.#carriers.has(key) ? [] : (await this.#bridge.block(block, true)).transactions;
    for (const each of all) {
      if (![each.from, each.to].some((it) => it?.toLowerCase() === this.#wallet.account)) continue;
      const receipt = await this.#wallet.ask("eth_getTransactionReceipt", each.hash);
      check(receipt, `the provider of L1 lacks the receipt of ${each.hash}`);
      if (this.#bridge.depositsIn(receipt, gwei).includes(index)) this.#carriers.set(key, each);
    }
    return { index, block, time, transaction: this.#carriers.get(key) };
  }

  /** @param {DepositCall} call @param {Message} message */
  #isEqual = (call, { sender, gwei, data }) =>
    sender === this.#wallet.account && gwei === BigInt(this.#sent.gwei) && data === call.data;

  /** @param {RpcTransaction} transaction */
  #isAlike = ({ from, to, input, value }) =>
    `${from} ${to} ${input}`.toLowerCase() ===
      `${this.#wallet.account} ${this.#bridge.address} ${this.#sent.input}` &&
    BigInt(value) === weiOf(this.#sent);
}

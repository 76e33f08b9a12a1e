// Finds what has become of a transaction, which a wallet may replace, or send without telling.
import { numberToHex } from "viem";

/** @import { Hex, RpcTransaction, RpcTransactionReceipt } from "viem" */
/** @import { Bridge } from "./bridge.js" */
/** @import { Journal, Sent } from "./journal.js" */

/** Providers limit the range of a request for logs, some to 10 blocks. */
const WIDEST_RANGE = 640;
const NARROWEST_RANGE = 10;
/** The latest blocks are searched again, because logs may lag or be reorganized. */
const OVERLAP = 8;
/** The most deposits that one poll looks at. */
const MAX_CANDIDATES = 8;

/** Each poll makes a bounded number of requests, whatever the wallet answers. */
export class Search {
  #bridge;
  #wallet;
  #journal;
  #sent;
  #from;
  #range = WIDEST_RANGE;
  /** @type {Set<Hex>} */
  #unrelated = new Set();
  /** The block that has used the nonce is above the first of these, and at most the second. @type {number[]} */
  #bounds = [];

  /** @param {Bridge} bridge @param {Journal} journal @param {Sent} sent */
  constructor(bridge, journal, sent) {
    this.#bridge = bridge;
    this.#wallet = bridge.wallet;
    this.#journal = journal;
    this.#sent = sent;
    this.#from = sent.block;
  }

  /**
   * Returns the transaction's receipt, "replaced" if another has its nonce, or null while it is not
   * mined. Throws if the wallet fails or is on another chain.
   */
  async poll() {
    const from = this.#from;
    try {
      await this.#bridge.requireChain();
      const found = await this.#find();
      await this.#bridge.requireChain();
      if (found && found !== "replaced")
        this.#journal.update(this.#sent, { hash: found.transactionHash });
      return found;
    } catch (error) {
      [this.#from, this.#bounds] = [from, []];
      throw error;
    }
  }

  /** @returns {Promise<RpcTransactionReceipt | "replaced" | null>} */
  async #find() {
    const [wallet, sent] = [this.#wallet, this.#sent];
    if (sent.hash) {
      const receipt = await wallet.ask("eth_getTransactionReceipt", sent.hash);
      if (receipt?.blockNumber) return receipt;
      const own =
        sent.nonce === undefined && (await wallet.ask("eth_getTransactionByHash", sent.hash));
      if (own && this.#isAlike(own)) this.#journal.update(sent, { nonce: Number(own.nonce) });
    }
    const head = Number(await wallet.ask("eth_blockNumber"));
    if (sent.nonce !== undefined && !(await this.#isNonceUsed(head))) return null;
    const found = (await this.#inLogs(head)) ?? (await this.#byNonce(head));
    if (!found) return null;
    if (!this.#isAlike(found)) return "replaced";
    if (found.hash !== sent.hash) {
      if (this.#journal.isOfOther(sent, found.hash)) return "replaced";
      if (this.#journal.mayBeOfNewer(sent, Number(found.nonce))) return null;
    }
    return wallet.ask("eth_getTransactionReceipt", found.hash);
  }

  /** @param {RpcTransaction} transaction */
  #isAlike = ({ from, to, input, value }) =>
    `${from} ${to} ${input}`.toLowerCase() ===
      `${this.#wallet.account} ${this.#bridge.address} ${this.#sent.input}` &&
    BigInt(value) === (this.#sent.claimed ? 0n : BigInt(this.#sent.gwei) * 10n ** 9n);

  /** @param {number} block */
  #isNonceUsed = async (block) =>
    Number(
      await this.#wallet.ask("eth_getTransactionCount", this.#wallet.account, numberToHex(block)),
    ) > Number(this.#sent.nonce);

  /** Finds a deposit without its hash, however old it is. @param {number} head */
  async #inLogs(head) {
    const sent = this.#sent;
    const to = Math.min(head, this.#from + this.#range - 1);
    if (sent.claimed || to < this.#from) return null;
    const all = await this.#bridge.deposits(this.#from, to).catch(() => null);
    if (!all) {
      this.#range = Math.max(NARROWEST_RANGE, this.#range / 4);
      return null;
    }
    const hashes = all.filter((hash) => !this.#unrelated.has(hash));
    for (const hash of hashes.slice(0, MAX_CANDIDATES)) {
      /** @type {RpcTransaction | null} */
      const found = await this.#wallet.ask("eth_getTransactionByHash", hash);
      if (!found) return null;
      const nonce = Number(found.nonce);
      const fits =
        sent.nonce === undefined
          ? nonce >= sent.leastNonce && !this.#journal.isOfOther(sent, hash, nonce)
          : nonce === sent.nonce;
      if (fits && this.#isAlike(found)) return found;
      this.#unrelated.add(hash);
    }
    if (hashes.length <= MAX_CANDIDATES)
      this.#from = Math.max(this.#from, Math.min(to + 1, head - OVERLAP));
    return null;
  }

  /**
   * Bisects for the transaction with the nonce, one step in each poll. A missing log would not
   * prove a cancellation.
   * @param {number} head
   */
  async #byNonce(head) {
    if (this.#sent.nonce === undefined) return null;
    const [below = this.#sent.block, upTo = head] = this.#bounds;
    if (upTo - below > 1) {
      const middle = Math.floor((below + upTo) / 2);
      // A provider may have only the states of the latest blocks.
      const isUsed = await this.#isNonceUsed(middle).catch(() => false);
      this.#bounds = isUsed ? [below, middle] : [middle, upTo];
      return null;
    }
    /** @type {{ transactions: RpcTransaction[] } | null} */
    const block = await this.#wallet.ask("eth_getBlockByNumber", numberToHex(upTo), true);
    const found = block?.transactions.find(
      ({ from, nonce }) =>
        from.toLowerCase() === this.#wallet.account && Number(nonce) === this.#sent.nonce,
    );
    this.#bounds = found ? [below, upTo] : [];
    return found;
  }
}

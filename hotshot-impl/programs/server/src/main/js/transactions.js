// Finds what has become of a transaction, which a wallet may replace, or send without telling.
import { secp256k1 } from "@noble/curves/secp256k1";
import { numberToHex } from "viem";
import { recoverAuthorizationAddress } from "viem/utils";

/** @import { Hex, RpcTransaction, RpcTransactionReceipt } from "viem" */
/** @import { Bridge } from "./bridge.js" */
/** @import { Journal, Sent } from "./journal.js" */

/**
 * The most blocks in one `eth_getLogs` request. The range shrinks after a failure, because
 * providers limit it, some to 10 blocks.
 */
const WIDEST_RANGE = 640;
const NARROWEST_RANGE = 10;
/** The number of latest blocks that are searched again, because logs may lag or be reorganized. */
const OVERLAP = 8;
/** The most deposits that one poll looks at. */
const MAX_CANDIDATES = 8;
/**
 * The number of later blocks searched for transactions that carry the account's EIP-7702
 * authorization. Anybody can copy one, so its real sponsor may follow some blocks later.
 */
const SPONSOR_BLOCKS = 64;

/**
 * Searches L1 for the outcome of one deposit or claim. Each poll makes a bounded number of
 * requests, whatever the wallet answers.
 */
export class Search {
  #bridge;
  #wallet;
  #journal;
  #sent;
  #from;
  #range = WIDEST_RANGE;
  /** @type {Set<Hex>} */
  #unrelated = new Set();
  /**
   * The bisection range for the block that used the transaction's nonce: it is above the first
   * number, and at most the second.
   * @type {number[]}
   */
  #bounds = [];
  #finalized = -1;

  /** @param {Bridge} bridge @param {Journal} journal @param {Sent} sent */
  constructor(bridge, journal, sent) {
    this.#bridge = bridge;
    this.#wallet = bridge.wallet;
    this.#journal = journal;
    this.#sent = sent;
    this.#from = sent.block;
  }

  /**
   * Returns the transaction's receipt, "replaced" if another has used its nonce, `{ delegated }` with
   * that one's hash if it may have paid instead, or null while it is not mined. Throws if the
   * wallet fails or is on another chain.
   */
  async poll() {
    const from = this.#from;
    try {
      await this.#bridge.requireChain();
      const found = await this.#find();
      await this.#bridge.requireChain();
      if (found && found !== "replaced" && !("delegated" in found))
        this.#journal.update(this.#sent, { hash: found.transactionHash });
      return found;
    } catch (error) {
      [this.#from, this.#bounds, this.#finalized] = [from, [], -1];
      throw error;
    }
  }

  /** @returns {Promise<RpcTransactionReceipt | "replaced" | { delegated: Hex } | null>} */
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
    if (Array.isArray(found)) return this.#replacedBy(found);
    if (!this.#isAlike(found))
      return found.to?.toLowerCase() === this.#bridge.address
        ? "replaced"
        : this.#replacedBy([found]);
    if (found.hash !== sent.hash) {
      if (this.#journal.isOfOther(sent, found.hash)) return "replaced";
      if (this.#journal.mayBeOfNewer(sent, Number(found.nonce))) return null;
    }
    return wallet.ask("eth_getTransactionReceipt", found.hash);
  }

  /**
   * Looks for the payment in other transactions, where an account's code (EIP-7702) can make it.
   * @param {RpcTransaction[]} transactions
   */
  async #replacedBy(transactions) {
    for (const { hash } of this.#sent.claimed ? [] : transactions) {
      const receipt = await this.#wallet.ask("eth_getTransactionReceipt", hash);
      if (!receipt) return null;
      if (this.#bridge.indexIn(receipt, BigInt(this.#sent.gwei)) !== undefined)
        return { delegated: hash };
    }
    return /** @type {const} */ ("replaced");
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

  /**
   * Searches the bridge's logs for the deposit's transaction, which works without its hash, however
   * old it is.
   * @param {number} head
   */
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
   * prove a cancellation. If an EIP-7702 authorization has used the nonce, this returns the
   * transactions that carry it, as in doc/design/payments.md.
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
    const sponsors = found || !block ? [] : await this.#sponsorsIn(block);
    this.#bounds = found || sponsors.length ? [below, upTo] : [];
    if (!sponsors.length) return found;
    // Finality must be read before the block, so that no reorganization lies between the two.
    if (this.#finalized < upTo) {
      const last = await this.#wallet.ask("eth_getBlockByNumber", "finalized", false);
      this.#finalized = Number(last?.number ?? -1) || -1;
      return null;
    }
    // Anyone can repeat an authorization in a block in which it has no effect.
    if ((await this.#isNonceUsed(upTo - 1)) || !(await this.#isNonceUsed(upTo))) {
      this.#bounds = [];
      return null;
    }
    for (let at = upTo + 1; at <= Math.min(head, upTo + SPONSOR_BLOCKS); at++) {
      const later = await this.#wallet.ask("eth_getBlockByNumber", numberToHex(at), true);
      if (!later) return null;
      sponsors.push(...(await this.#sponsorsIn(later)));
    }
    return sponsors;
  }

  /** @param {{ transactions: RpcTransaction[] }} block */
  async #sponsorsIn({ transactions }) {
    const valid = await Promise.all(transactions.map((each) => this.#authorizes(each)));
    return transactions.filter((_, index) => valid[index]);
  }

  /**
   * Returns whether a transaction carries a valid EIP-7702 authorization by the wallet's account,
   * with the nonce of the payment being searched for.
   * @param {RpcTransaction} transaction
   */
  async #authorizes({ authorizationList }) {
    for (const { address, r, s, ...numbers } of authorizationList ?? []) {
      const [chainId, nonce] = [Number(numbers.chainId), Number(numbers.nonce)];
      const yParity = Number(numbers.yParity ?? /** @type {any} */ (numbers).v);
      if (nonce !== this.#sent.nonce || ![0, this.#bridge.chainId].includes(chainId)) continue;
      if (yParity > 1 || BigInt(s) > secp256k1.CURVE.n / 2n) continue;
      const authorization = { address, chainId, nonce, r, s, yParity };
      const signer = await recoverAuthorizationAddress({ authorization }).catch(() => "");
      if (signer.toLowerCase() === this.#wallet.account) return true;
    }
    return false;
  }
}

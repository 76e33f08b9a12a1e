// Hands transactions to a wallet, or prices and signs them for a viem account.
import { keccak256, numberToHex, parseGwei } from "viem";
import { revertIn } from "./abi.js";
import { check } from "./bytes.js";
import { RollupError, walletFailure } from "./errors.js";

/** @import { Hex, LocalAccount } from "viem" */
/** @import { Bridge } from "./bridge.js" */
/** @import { Offer, Sent } from "./journal.js" */
/** @typedef {{ input: Hex, wei: bigint }} Transaction */

const MAX_GAS_PRICE = parseGwei("500");

/** @param {bigint[]} all */
const min = (...all) => all.reduce((a, b) => (a < b ? a : b));
/** @param {bigint[]} all */
const max = (...all) => all.reduce((a, b) => (a > b ? a : b));
/** Pools replace a transaction only for a tenth more. @param {bigint} fee */
const outbid = (fee) => fee + fee / 10n + 1n;

/** Sends transactions to the bridge. See doc/design/payments.md#fees. */
export class Sender {
  #bridge;
  #wallet;
  #limit;

  /** @param {Bridge} bridge @param {bigint} limit the highest gas price, in wei */
  constructor(bridge, limit = MAX_GAS_PRICE) {
    check(typeof limit === "bigint" && limit > 0n, "maxGasPrice must be a positive bigint of wei");
    this.#bridge = bridge;
    this.#wallet = bridge.wallet;
    this.#limit = limit;
  }

  /**
   * Simulates a transaction, and throws if it would fail. Returns what the journal must know of it,
   * and the function that sends it and returns its hash. Only that one's errors can be in doubt.
   * @param {Transaction} transaction
   * @returns {Promise<Pick<Sent, "leastNonce" | "nonce" | "hash" | "offer"> & { send(): Promise<Hex> }>}
   */
  async prepare(transaction) {
    const { address: to, chainId } = this.#bridge;
    const [from, value] = [this.#wallet.account, numberToHex(transaction.wei)];
    const call = { from, to, data: transaction.input, value };
    const estimate = await this.#wallet.ask("eth_estimateGas", call).catch((error) => {
      throw revertIn(error) ?? error;
    });
    const nonce = await this.#bridge.nonce("pending");
    if (this.#wallet.client.account.type === "json-rpc") {
      await this.#bridge.requireChain();
      // viem gives a wallet no chain id, so a switch during the prompt could send the ether elsewhere.
      const send = () =>
        this.#wallet
          .ask("eth_sendTransaction", { ...call, chainId: numberToHex(chainId) })
          .catch((error) => walletFailure(error, true));
      return { leastNonce: nonce, send };
    }
    // The random part gives two equal payments different hashes, even if they get one nonce.
    const gas =
      (BigInt(estimate) * 6n) / 5n + BigInt(crypto.getRandomValues(new Uint16Array(1))[0] >> 4);
    const { tip, cap } = await this.#market(transaction, gas);
    const offer = { gas: `${gas}`, tip: `${tip}`, cap: `${cap}` };
    return { leastNonce: nonce, nonce, offer, ...(await this.#sign(transaction, nonce, offer)) };
  }

  /**
   * Signs a viem account's transaction again, with its nonce, if the provider has dropped it or its
   * fees are below the market's. Returns nothing if it should stay as it is.
   * @param {Transaction} transaction @param {Sent} sent
   */
  async replace(transaction, { nonce, hash, offer: old }) {
    if (!old || nonce === undefined || this.#wallet.client.account.type === "json-rpc") return;
    const known = await this.#wallet.ask("eth_getTransactionByHash", hash);
    // Another transaction with the nonce may be the owner's cancellation.
    if (known ? known.blockNumber : (await this.#bridge.nonce("pending")) > nonce) return;
    const market = await this.#market(transaction, BigInt(old.gas));
    let { tip, cap } = market;
    if (known) {
      if (BigInt(old.tip) >= tip && BigInt(old.cap) >= market.baseFee + tip) return;
      [tip, cap] = [max(tip, outbid(BigInt(old.tip))), max(cap, outbid(BigInt(old.cap)))];
      if (cap > market.most) return;
    }
    const offer = { gas: old.gas, tip: `${min(tip, cap)}`, cap: `${cap}` };
    return { offer, ...(await this.#sign(transaction, nonce, offer)) };
  }

  /**
   * Returns the fees to offer now, and the most that the limit and the account's balance allow.
   * @param {Transaction} transaction @param {bigint} gas
   */
  async #market({ wei }, gas) {
    const [{ baseFee }, suggested, balance] = await Promise.all([
      this.#bridge.block("latest"),
      this.#wallet.ask("eth_maxPriorityFeePerGas").catch(() => parseGwei("1")),
      this.#wallet.ask("eth_getBalance", this.#wallet.account, "latest"),
    ]);
    if (baseFee >= this.#limit) {
      const message = `L1's base fee of ${baseFee} wei is not below the limit of ${this.#limit}; try again later, or raise l1.maxGasPrice`;
      throw new RollupError("gas_price", message);
    }
    const most = min(this.#limit, (BigInt(balance) - wei) / gas);
    if (most <= baseFee)
      throw new RollupError("wallet", "the account has too little ether for this and its gas");
    const tip = min(BigInt(suggested), max(baseFee, this.#limit / 50n), most);
    return { baseFee, most, tip, cap: min(2n * baseFee + tip, most) };
  }

  /** @param {Transaction} transaction @param {number} nonce @param {Offer} offer */
  async #sign({ input, wei }, nonce, { gas, tip, cap }) {
    const account = /** @type {LocalAccount} */ (this.#wallet.client.account);
    const signed = await account
      .signTransaction({
        type: "eip1559",
        chainId: this.#bridge.chainId,
        to: this.#bridge.address,
        data: input,
        value: wei,
        nonce,
        gas: BigInt(gas),
        maxPriorityFeePerGas: BigInt(tip),
        maxFeePerGas: BigInt(cap),
      })
      .catch(walletFailure);
    const hash = keccak256(signed);
    const send = () =>
      this.#wallet.ask("eth_sendRawTransaction", signed).then(
        () => hash,
        // A gateway may forward a transaction, and still report any error.
        (cause) => {
          const details = { inDoubt: true, transaction: hash, cause };
          throw new RollupError("wallet", cause.message, details);
        },
      );
    return { hash, send };
  }
}

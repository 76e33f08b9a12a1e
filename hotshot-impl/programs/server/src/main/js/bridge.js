// Reads the bridge on L1, as in doc/spec/wallets.md#deposits-and-claims.
import { decodeFunctionResult, numberToHex, parseAbi, parseEventLogs } from "viem";
import { size, toFunctionSelector } from "viem";
import { ABI, bridgeError, calldata } from "./abi.js";
import { Reader, hex } from "./bytes.js";
import { RollupError, causesOf, walletFailure } from "./errors.js";

/** @import { Hex, RpcTransactionReceipt } from "viem" */
/** @import { PayoutCall } from "./abi.js" */
/** @import { Wallet } from "./wallet.js" */
/** @typedef {number | "latest" | "finalized"} At A block of L1. */
/** @typedef {{ index: bigint, sender: Hex, gwei: bigint, data: Hex }} Message */

const EVENTS = parseAbi([
  "event Sent(uint64 indexed index, address indexed sender, uint64 namespace, uint64 amountGwei)",
]);

/** How execution clients say that code has failed, as opposed to the provider. */
const EVM_FAILURE =
  /revert|VM (execution )?(error|exception)|(invalid|bad|illegal|undefined).?(opcode|instruction|jump|operation)|out.?of.?gas|stack.?(under|over|limit)|out of bounds|write protection|gas uint64 overflow/i;

/** @param {At} at */
const tagOf = (at) => (typeof at === "number" ? numberToHex(at) : at);

export class Bridge {
  #genesisHash;
  #isVerified = false;
  /** @type {bigint | null | undefined} */
  #delay;

  /**
   * @param {Wallet} wallet
   * @param {{ bridge: Hex, chainId: number | string }} l1
   * @param {Hex} [genesisHash] without it, the bridge may be of any rollup
   */
  constructor(wallet, l1, genesisHash) {
    this.wallet = wallet;
    this.address = hex(l1.bridge);
    this.chainId = Number(l1.chainId);
    this.#genesisHash = genesisHash;
  }

  /** Throws unless the wallet is on the bridge's chain. Its user can switch chains at any time. */
  async requireChain() {
    const id = await this.wallet.chainId();
    if (id !== this.chainId) {
      const message = `the wallet is on chain ${id}; switch it to chain ${this.chainId}`;
      throw new RollupError("wrong_chain", message);
    }
  }

  /** Throws unless the wallet is on the bridge's chain, and the address is the rollup's bridge. */
  async verify() {
    await this.requireChain();
    const isBridge = async () =>
      this.#genesisHash
        ? (await this.probe(this.address, "genesis()")) === this.#genesisHash
        : `0x${(await this.probe(this.address, "exit()")).slice(26)}` === this.address;
    this.#isVerified ||= (await this.isContract(this.address)) && (await isBridge());
    if (!this.#isVerified) {
      const message = `${this.address} is not a bridge of this rollup on chain ${this.chainId}`;
      throw new RollupError("wrong_bridge", message);
    }
  }

  /** Throws unless the bridge takes deposits, and its rollup still settles. */
  async requireOpen() {
    await this.verify();
    if (await this.isFrozen()) throw bridgeError("Frozen");
    const names = ["isOpen", "overdue", "window", "lightClient"];
    const [isOpen, overdue, window, light] = await Promise.all(names.map((it) => this.read(it)));
    if (!isOpen) throw bridgeError("NotOpen");
    if (overdue || (await this.read("lagOverEscapeHatchThreshold", [window], "latest", light)))
      throw bridgeError("NotSettling");
  }

  /**
   * Returns the exit's delay in seconds, or 0 without an exit. It is null for the first version of
   * the contract, which also lacks `depositOnce` and `claimTo`. Call `verify` first.
   */
  async delay() {
    if (this.#delay === undefined) {
      const word = await this.probe(this.address, "delay()");
      // Another chain has no such contract, and its empty answer must not be remembered.
      await this.requireChain();
      this.#delay = size(word) === 32 ? BigInt(word) : null;
    }
    return this.#delay;
  }

  /** @param {At} [at] @returns {Promise<boolean>} */
  isFrozen = async (at) => Boolean(await this.delay()) && this.read("isFrozen", [], at);

  /** Whether any transaction has made this call. @param {PayoutCall} call @param {At} [at] */
  isDone(call, at) {
    switch (call.kind) {
      case "claim":
        return this.read("paid", [call.index], at);
      case "refund":
        return this.read("refunded", [call.index], at);
      case "escape":
        return this.read("escaped", [call.owner ?? this.wallet.account], at);
      case "freeze":
        return this.isFrozen(at);
    }
  }

  /** @param {Hex} address @returns {Promise<Hex>} */
  codeOf = async (address) => hex(await this.wallet.ask("eth_getCode", address, "latest"));

  /**
   * Returns whether an address is a contract. An account that has delegated by EIP-7702 is not: it
   * has code, but also a key.
   * @param {Hex} address
   */
  isContract = async (address) => !/^0x($|ef0100)/.test(await this.codeOf(address));

  /**
   * Simulates a call, and returns its result, or null if the code fails. Throws if the provider does.
   * @param {object} call @param {unknown[]} overrides of the state
   */
  async attempt(call, ...overrides) {
    try {
      return hex(await this.wallet.ask("eth_call", call, "latest", ...overrides));
    } catch (error) {
      if (
        causesOf(error).some((it) =>
          EVM_FAILURE.test(it.details ?? it.shortMessage ?? it.message ?? it),
        )
      )
        return null;
      throw error;
    }
  }

  /**
   * Calls a contract's getter, and returns its result, or "0x" if the contract lacks it.
   * @param {Hex} to @param {string} getter @returns {Promise<Hex>}
   */
  probe = async (to, getter) =>
    (await this.attempt({ to, data: toFunctionSelector(getter) })) ?? "0x";

  /** @param {string} functionName @param {unknown[]} args @param {At} at @returns {Promise<any>} */
  async read(functionName, args = [], at = "latest", to = this.address) {
    const call = { to, data: calldata(functionName, ...args) };
    const data = await this.wallet.ask("eth_call", call, tagOf(at));
    try {
      return decodeFunctionResult({ abi: ABI, functionName, data });
    } catch (error) {
      walletFailure(error);
    }
  }

  /** @param {At} at */
  async block(at, withTransactions = false) {
    const block = await this.wallet.ask("eth_getBlockByNumber", tagOf(at), withTransactions);
    const number = Number(block?.number ?? NaN);
    if (!Number.isSafeInteger(number) || !block.hash)
      throw new RollupError("wallet", `the provider of L1 lacks the block "${at}"`);
    return {
      number,
      hash: hex(block.hash),
      time: BigInt(block.timestamp),
      baseFee: BigInt(block.baseFeePerGas ?? 0),
      /** @type {import("viem").RpcTransaction[]} */
      transactions: block.transactions,
    };
  }

  /** The number of nonces that the account has used. @param {At | "pending"} at */
  async nonce(at) {
    const tag = at === "pending" ? at : tagOf(at);
    return Number(await this.wallet.ask("eth_getTransactionCount", this.wallet.account, tag));
  }

  /**
   * Yields the queue's messages from an index on that were sent in blocks up to `until`. It reads
   * the state of the block `head`, so that the provider needs no old state.
   * @param {bigint} index @param {number} until @param {number} head
   * @returns {AsyncGenerator<Message>}
   */
  async *messages(index, until, head) {
    for (;;) {
      const r = new Reader(await this.read("read", [index, BigInt(until)], head));
      const count = r.u8();
      if (count === 0) return;
      for (let i = 0; i < count; i++) {
        const [sender, , gwei, data] = [r.take(20), r.u64(), r.u64(), r.bytes()];
        yield { index: index++, sender, gwei, data };
      }
    }
  }

  /** Returns the number of a message's block. @param {bigint} index @param {number} head */
  blockOf = async (index, head) => Number((await this.read("sentAt", [index], head))[0]);

  /**
   * Returns the index of the first message that was sent after a block, or will be.
   * @param {number} block @param {number} head
   */
  async firstAfter(block, head) {
    let [low, high] = [0n, BigInt(await this.read("count", [], head))];
    while (low < high) {
      const middle = (low + high) / 2n;
      if ((await this.blockOf(middle, head)) > block) high = middle;
      else low = middle + 1n;
    }
    return low;
  }

  /** @param {RpcTransactionReceipt} receipt */
  logsIn = (receipt) => receipt.logs.filter((log) => hex(log.address) === this.address);

  /**
   * Returns the indices of the account's deposits of this amount in a receipt. A wallet's relayer
   * may send the calls of several accounts in one transaction.
   * @param {RpcTransactionReceipt} receipt @param {bigint} gwei
   */
  depositsIn = (receipt, gwei) =>
    parseEventLogs({ abi: EVENTS, logs: this.logsIn(receipt) })
      .filter(({ args }) => args.amountGwei === gwei && hex(args.sender) === this.wallet.account)
      .map(({ args }) => args.index);
}

// The bridge on L1, as in doc/spec/wallets.md#deposits-and-claims.
import { isAddressEqual, pad, parseAbi, parseEventLogs, size, toFunctionSelector } from "viem";
import * as actions from "viem/actions";
import { Reader, check, hex } from "./bytes.js";
import { RollupError, walletFailure } from "./errors.js";

/** @import { Abi, Account, Chain, Client, Hex, Transport } from "viem" */
/** @typedef {(step: string, transaction?: Hex) => void} Progress */

const ABI = parseAbi([
  "function deposit(bytes data) payable returns (uint64 index)",
  "function claim(bytes withdrawal, uint64 count, bytes path)",
  "function paid(uint64 index) view returns (bool)",
  "function genesis() view returns (bytes32)",
  "function isOpen() view returns (bool)",
  "function overdue() view returns (bool)",
  "function window() view returns (uint64)",
  "function lightClient() view returns (address)",
  "function lagOverEscapeHatchThreshold(uint256 threshold) view returns (bool)",
  "event Sent(uint64 indexed index, address indexed sender, uint64 namespace, uint64 amountGwei)",
  "event Claimed(uint64 indexed index, address indexed to, uint64 amountGwei)",
]);

/** @param {Hex} encoded */
export function decodeClaim(encoded) {
  const r = new Reader(encoded);
  const [withdrawal, count, path] = [r.take(44), r.u64(), r.take(32 * r.u32())];
  r.end();
  const w = new Reader(withdrawal);
  const [index, to, gwei, refunded] = [w.u64(), w.take(20), w.u64(), BigInt.asIntN(64, w.u64())];
  return { index, to, gwei, refundOf: refunded < 0n ? null : refunded, withdrawal, count, path };
}

export class Bridge {
  /**
   * @param {Client<Transport, undefined, Account>} client
   * @param {{ bridge: Hex, chainId: number | string }} l1
   * @param {Hex} genesisHash
   */
  constructor(client, l1, genesisHash) {
    this.client = client;
    this.address = l1.bridge;
    this.chainId = Number(l1.chainId);
    this.genesisHash = genesisHash;
  }

  /** Checks the wallet's chain, which its user can change at any time, and the bridge's network. */
  async #verify() {
    const id = await actions.getChainId(this.client).catch(walletFailure);
    if (id !== this.chainId) {
      const message = `the wallet is on chain ${id}; switch it to chain ${this.chainId}`;
      throw new RollupError("wrong_chain", message);
    }
    const code = await actions.getCode(this.client, { address: this.address }).catch(walletFailure);
    if (!code || (await this.#read("genesis")) !== this.genesisHash) {
      throw new RollupError("wrong_bridge", `${this.address} is not a bridge of this rollup`);
    }
  }

  /** @param {bigint} gwei @param {Hex} data @param {Progress} progress */
  async deposit(gwei, data, progress) {
    check(typeof gwei === "bigint" && gwei > 0n, "a deposit must be a positive bigint of gwei");
    check(size(hex(data)) >= 1 && size(data) <= 4096, "a deposit's data must be 1 to 4,096 bytes");
    await this.#verify();
    const names = ["isOpen", "overdue", "window", "lightClient"];
    const [isOpen, overdue, window, light] = await Promise.all(names.map((it) => this.#read(it)));
    if (!isOpen || overdue || (await this.#read("lagOverEscapeHatchThreshold", [window], light))) {
      const reason = isOpen ? "the rollup may have stopped" : "it has not opened yet";
      throw new RollupError("bridge_closed", `the bridge takes no deposits: ${reason}`);
    }
    return this.#send("deposit", [data], gwei * 10n ** 9n, progress);
  }

  /** @param {ReturnType<typeof decodeClaim>} claim @param {Progress} progress */
  async claim({ index, withdrawal, count, path }, progress) {
    if (await this.isPaid(index)) return;
    await this.#send("claim", [withdrawal, count, path], 0n, progress);
  }

  /** @param {bigint} index @returns {Promise<boolean>} */
  async isPaid(index) {
    await this.#verify();
    return this.#read("paid", [index]);
  }

  /** Returns what an address is, if ether would be lost there. @param {Hex} to */
  async objectionTo(to) {
    if (BigInt(to) < 65_536n) return "the zero address, or reserved for precompiled contracts";
    if (to === hex(this.address)) return "the bridge";
    await this.#verify();
    const light = hex(await this.#read("lightClient"));
    if (to === light) return "the light client";
    // No contract names the stake table, so the address itself is asked.
    const seals = size(await this.#probe(to, "nextSeal()")) === 64;
    if (seals && (await this.#probe(to, "lightClient()")) === pad(light)) return "the stake table";
    return null;
  }

  /** Returns no bytes if the address lacks the getter. @param {Hex} to @param {string} getter */
  async #probe(to, getter) {
    try {
      const { data } = await actions.call(this.client, { to, data: toFunctionSelector(getter) });
      return hex(data ?? "0x");
    } catch (error) {
      for (let cause = /** @type {any} */ (error); cause; cause = cause.cause) {
        if (/revert/i.test(`${cause.message} ${cause.data?.message ?? cause.data}`)) return "0x";
      }
      return walletFailure(error);
    }
  }

  /** @param {string} functionName @param {unknown[]} args @returns {Promise<any>} */
  #read(functionName, args = [], address = this.address) {
    const call = { address, abi: /** @type {Abi} */ (ABI), functionName, args };
    return actions.readContract(this.client, call).catch(walletFailure);
  }

  /** @param {string} functionName @param {unknown[]} args @param {bigint} value @param {Progress} progress */
  async #send(functionName, args, value, progress) {
    const { client, address } = this;
    const call = { address, abi: /** @type {Abi} */ (ABI), functionName, args, value };
    // Only a failure before the wallet has the transaction is certain.
    await actions.estimateContractGas(client, call).catch(walletFailure);
    progress("signing");
    const chain = /** @type {Chain} */ ({ id: this.chainId, name: "L1" });
    const hash = await actions
      .writeContract(client, { ...call, chain })
      .catch((error) => walletFailure(error, true));
    progress("mining", hash);
    const receipt = await actions
      .waitForTransactionReceipt(client, { hash, timeout: 0 })
      .catch((cause) => {
        const details = { inDoubt: true, transaction: hash, cause };
        throw new RollupError("wallet", `cannot get the receipt of ${hash}`, details);
      });
    const transaction = receipt.transactionHash;
    const logs = receipt.logs.filter((log) => isAddressEqual(log.address, address));
    const [event] = parseEventLogs({ abi: ABI, logs });
    if (!event)
      throw new RollupError("reverted", `${hash} reverted or was cancelled`, { transaction });
    return { index: event.args.index, transaction };
  }
}

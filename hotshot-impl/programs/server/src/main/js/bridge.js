// The bridge on L1, as in doc/spec/wallets.md#deposits-and-claims.
import { encodeEventTopics, encodeFunctionData, numberToHex, pad } from "viem";
import { parseAbi, parseEventLogs, size, toFunctionSelector } from "viem";
import * as actions from "viem/actions";
import { Reader, hex, listOf } from "./bytes.js";
import { RollupError, causesOf, walletFailure } from "./errors.js";

/** @import { Abi, Chain, Hex, RpcTransactionReceipt } from "viem" */
/** @import { Claim, L1Options } from "./index.js" */
/** @import { Wallet } from "./wallet.js" */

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

/** @param {Hex} data */
export const depositCall = (data) =>
  encodeFunctionData({ abi: ABI, functionName: "deposit", args: [data] });

/** @param {Claim} claim */
export const claimCall = ({ withdrawal, count, path }) =>
  hex(encodeFunctionData({ abi: ABI, functionName: "claim", args: [withdrawal, count, path] }));

export class Bridge {
  #genesisHash;
  #isVerified = false;

  /** @param {Wallet} wallet @param {L1Options} l1 @param {Hex} genesisHash */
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

  async #verify() {
    await this.requireChain();
    this.#isVerified ||=
      (await this.isContract(this.address)) && (await this.#read("genesis")) === this.#genesisHash;
    if (!this.#isVerified) {
      throw new RollupError("wrong_bridge", `${this.address} is not a bridge of this rollup`);
    }
  }

  async requireOpen() {
    await this.#verify();
    const names = ["isOpen", "overdue", "window", "lightClient"];
    const [isOpen, overdue, window, light] = await Promise.all(names.map((it) => this.#read(it)));
    if (!isOpen || overdue || (await this.#read("lagOverEscapeHatchThreshold", [window], light))) {
      const reason = isOpen ? "the rollup may have stopped" : "it has not opened yet";
      throw new RollupError("bridge_closed", `the bridge takes no deposits: ${reason}`);
    }
  }

  /** @param {bigint} index @returns {Promise<boolean>} */
  async isPaid(index) {
    await this.#verify();
    return this.#read("paid", [index]);
  }

  /**
   * Returns whether an address is a contract. An account that has delegated by EIP-7702 is not: it
   * has code, but also a key.
   * @param {Hex} address
   */
  isContract = async (address) =>
    !/^0x($|ef0100)/i.test(await this.wallet.ask("eth_getCode", address, "latest"));

  /**
   * Returns "the light client" or "the stake table" if an address is one of these L1 contracts of
   * the rollup, where funds would be lost, and otherwise null.
   * @param {Hex} to
   */
  async objectionTo(to) {
    await this.#verify();
    if (!(await this.isContract(to))) return null;
    const light = hex(await this.#read("lightClient"));
    if (to === light) return "the light client";
    // No contract names the stake table, so the address itself is asked.
    const seals = size(await this.#probe(to, "nextSeal()")) === 64;
    if (seals && (await this.#probe(to, "lightClient()")) === pad(light)) return "the stake table";
    return null;
  }

  /**
   * Calls a contract's getter, and returns its result, or "0x" if the call reverts.
   * @param {Hex} to @param {string} getter
   */
  async #probe(to, getter) {
    try {
      return hex(
        await this.wallet.ask("eth_call", { to, data: toFunctionSelector(getter) }, "latest"),
      );
    } catch (error) {
      if (causesOf(error).some((it) => /revert/i.test(it.message ?? it))) return "0x";
      throw error;
    }
  }

  /** @param {string} functionName @param {unknown[]} args @returns {Promise<any>} */
  #read(functionName, args = [], address = this.address) {
    const call = { address, abi: /** @type {Abi} */ (ABI), functionName, args };
    return actions.readContract(this.wallet.client, call).catch(walletFailure);
  }

  /** @param {Hex} data @param {bigint} gwei */
  #transaction = (data, gwei) => ({
    from: this.wallet.account,
    to: this.address,
    data,
    value: numberToHex(gwei * 10n ** 9n),
  });

  /**
   * Estimates the gas of a call to the bridge, and throws if the call would fail.
   * @param {Hex} data @param {bigint} gwei
   */
  estimate = (data, gwei) => this.wallet.ask("eth_estimateGas", this.#transaction(data, gwei));

  /** @param {Hex} data @param {bigint} gwei @returns {Promise<Hex>} */
  async send(data, gwei) {
    await this.requireChain();
    const { client } = this.wallet;
    /** @param {unknown} error */
    const inDoubt = (error) => walletFailure(error, true);
    // viem gives a wallet no chain id, so a switch during the prompt could send the ether elsewhere.
    const transaction = { ...this.#transaction(data, gwei), chainId: numberToHex(this.chainId) };
    if (client.account.type === "json-rpc")
      return this.wallet.ask("eth_sendTransaction", transaction).catch(inDoubt);
    const chain = /** @type {Chain} */ ({ id: this.chainId, name: "L1" });
    const signed = await actions
      .prepareTransactionRequest(client, {
        to: this.address,
        data,
        value: BigInt(transaction.value),
        chain,
      })
      .then((request) => actions.signTransaction(client, { ...request, chain }))
      .catch(walletFailure);
    return this.wallet.ask("eth_sendRawTransaction", signed).catch(inDoubt);
  }

  /**
   * Returns the hashes of the transactions with the wallet's deposits in a range of L1 blocks.
   * @param {number} from @param {number} to
   */
  async deposits(from, to) {
    const topics = encodeEventTopics({
      abi: ABI,
      eventName: "Sent",
      args: { sender: this.wallet.account },
    });
    const [fromBlock, toBlock] = [numberToHex(from), numberToHex(to)];
    const logs = await this.wallet.ask("eth_getLogs", {
      address: this.address,
      topics,
      fromBlock,
      toBlock,
    });
    return listOf(logs).map((log) => hex(log.transactionHash));
  }

  /**
   * Returns the index that the bridge logged in a receipt for the wallet's deposit, or for a
   * claimed withdrawal, of this amount; undefined if there is none.
   * @param {RpcTransactionReceipt} receipt @param {bigint} gwei
   */
  indexIn(receipt, gwei) {
    const logs = receipt.logs.filter((log) => hex(log.address) === this.address);
    // A wallet's relayer may send the calls of several accounts in one transaction.
    return parseEventLogs({ abi: ABI, logs })
      .map((event) => event.args)
      .find(
        (it) =>
          it.amountGwei === gwei && (!("sender" in it) || hex(it.sender) === this.wallet.account),
      )?.index;
  }
}

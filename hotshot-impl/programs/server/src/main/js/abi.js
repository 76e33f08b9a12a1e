// The bridge's functions and errors, as in doc/spec/wallets.md#deposits-and-claims.
import { decodeErrorResult, decodeFunctionData, encodeFunctionData, parseAbi } from "viem";
import { Reader, hex } from "./bytes.js";
import { RollupError, causesOf } from "./errors.js";

/** @import { Abi, Hex } from "viem" */
/**
 * @typedef {{ kind: "deposit", data: Hex, id?: Hex }} DepositCall
 * @typedef {{ kind: "claim" | "refund", index: bigint }
 *   | { kind: "escape", owner?: Hex }
 *   | { kind: "freeze" }} PayoutCall A call that the bridge accepts only once.
 */

/** @type {Abi} */
export const ABI = parseAbi([
  "function deposit(bytes data) payable returns (uint64 index)",
  "function depositOnce(bytes data, bytes32 id) payable returns (uint64 index)",
  "function claim(bytes withdrawal, uint64 count, bytes path)",
  "function claimTo(bytes withdrawal, uint64 count, bytes path, address to)",
  "function freeze()",
  "function refund(uint64 index)",
  "function refundTo(uint64 index, address to)",
  "function escape(address owner, bytes proof)",
  "function escapeTo(address to, bytes proof)",
  "function genesis() view returns (bytes32)",
  "function exit() view returns (address)",
  "function isOpen() view returns (bool)",
  "function overdue() view returns (bool)",
  "function window() view returns (uint64)",
  "function lightClient() view returns (address)",
  "function lagOverEscapeHatchThreshold(uint256 threshold) view returns (bool)",
  "function count() view returns (uint64)",
  "function next() view returns (uint64)",
  "function read(uint64 first, uint64 until) view returns (bytes)",
  "function sentAt(uint64 index) view returns (uint64 blockNumber, uint64 time)",
  "function depositOf(address sender, bytes32 id) view returns (uint64)",
  "function paid(uint64 index) view returns (bool)",
  "function refunded(uint64 index) view returns (bool)",
  "function escaped(address owner) view returns (bool)",
  "function isFrozen() view returns (bool)",
  "function freezableAt() view returns (uint64)",
  "function balances() view returns (bytes)",
  "function anchor() view returns (bytes32)",
  "function anchorHeight() view returns (uint64)",
  "function held() view returns (uint64)",
  "error NotOpen()",
  "error Overdue()",
  "error NotSettling()",
  "error Frozen()",
  "error NotFrozen()",
  "error NotFreezable(uint64 at)",
  "error NothingDue()",
  "error NotPayee(address payee)",
  "error AlreadyClaimed(uint64 index)",
  "error AlreadyDeposited(uint64 index)",
  "error UnknownRoot(uint64 count)",
  "error NotWithdrawn()",
  "error PaymentFailed(address to, uint256 amountWei)",
]);

/** The value of `freezableAt` while nothing can make the bridge freezable. */
const NEVER = 2n ** 64n - 1n;

/** @param {bigint} seconds a value of `freezableAt` */
export const freezableDate = (seconds) =>
  seconds === NEVER ? null : new Date(1000 * Number(seconds));

/** Says from when a bridge can be frozen. @param {bigint} seconds a value of `freezableAt` */
export function whenFreezable(seconds) {
  const date = freezableDate(seconds);
  return date
    ? `it can be frozen after ${date.toISOString()}, unless the rollup settles before then`
    : "it has not opened yet";
}

/** @param {string} reason */
const closed = (reason) => ["bridge_closed", `the bridge takes no deposits: ${reason}`];

/**
 * For each error of the bridge, the code and the message of its RollupError.
 * @type {Record<string, (...args: any[]) => string[]>}
 */
const REVERTS = {
  NotOpen: () => closed("it has not opened yet"),
  Overdue: () => closed("the rollup may have stopped"),
  NotSettling: () => closed("the rollup may have stopped"),
  Frozen: () => ["frozen", "the bridge is frozen, and only pays out what is due"],
  NotFrozen: () => ["not_frozen", "the bridge is not frozen"],
  NotFreezable: (at) => ["not_freezable", `the bridge cannot be frozen yet: ${whenFreezable(at)}`],
  NothingDue: () => ["nothing_due", "the bridge owes nothing for this; list what is due again"],
  NotPayee: (payee) => ["nothing_due", `only ${hex(payee)} may name another recipient for this`],
  AlreadyClaimed: (index) => ["nothing_due", `withdrawal ${index} has been paid`],
  AlreadyDeposited: (index) => [
    "id_used",
    `deposit ${index} has just been made with this id; repeat the call to get its outcome`,
  ],
  UnknownRoot: () => ["invalid_proof", "the bridge has not confirmed this withdrawal"],
  NotWithdrawn: () => ["invalid_proof", "the proof of this withdrawal is invalid"],
  PaymentFailed: (to) => ["refuses_ether", `${hex(to)} refuses ether; name another recipient`],
};

/** @param {string} name of an error of the bridge @param {readonly unknown[]} args */
export function bridgeError(name, args = []) {
  const [code, message] = REVERTS[name](...args);
  return new RollupError(code, message);
}

/** Returns the bridge's error that a failed call contains, if any. @param {unknown} failure */
export function revertIn(failure) {
  for (const data of causesOf(failure)) {
    try {
      const { errorName, args } = decodeErrorResult({ abi: ABI, data });
      return bridgeError(errorName, args);
    } catch {
      // Most causes are not the data of a revert.
    }
  }
}

/** @param {Hex} withdrawal */
export function decodeWithdrawal(withdrawal) {
  const r = new Reader(withdrawal);
  const [index, to, gwei, refunded] = [r.u64(), r.take(20), r.u64(), BigInt.asIntN(64, r.u64())];
  r.end();
  return { index, to, gwei, refundOf: refunded < 0n ? null : refunded };
}

/** @param {Hex} encoded */
export function decodeClaim(encoded) {
  const r = new Reader(encoded);
  const [withdrawal, count, path] = [r.take(44), r.u64(), r.take(32 * r.u32())];
  r.end();
  return { ...decodeWithdrawal(withdrawal), withdrawal, count, path };
}

/** @param {string} functionName @param {unknown[]} args */
export const calldata = (functionName, ...args) =>
  hex(encodeFunctionData({ abi: ABI, functionName, args }));

/**
 * Returns what a transaction's input asks of the bridge, or undefined if it is no payment.
 * @param {Hex} data @returns {DepositCall | PayoutCall | undefined}
 */
export function callOf(data) {
  try {
    const { functionName, args = [] } = decodeFunctionData({ abi: ABI, data });
    const [first, second] = /** @type {any[]} */ (args);
    switch (functionName) {
      case "deposit":
      case "depositOnce":
        return { kind: "deposit", data: first, id: second };
      case "claim":
      case "claimTo":
        return { kind: "claim", index: decodeWithdrawal(first).index };
      case "refund":
      case "refundTo":
        return { kind: "refund", index: first };
      case "escape":
        return { kind: "escape", owner: first };
      case "escapeTo":
        return { kind: "escape" };
      case "freeze":
        return { kind: "freeze" };
    }
  } catch {
    return undefined;
  }
}

/** @import { ErrorDetails } from "./index.js" */

/** The codes with which a wallet refuses a request before it acts, from EIP-1193 and EIP-1474. */
const REFUSALS = [4100, 4200, -32602];

/** A failure with one of the codes in doc/reference/javascript.md. */
export class RollupError extends Error {
  name = "RollupError";

  /** @param {string} code @param {string} message @param {ErrorDetails} details */
  constructor(code, message, details = {}) {
    const { inDoubt = false, hasRun = false, request, transaction, pending, cause } = details;
    super(message, { cause });
    this.code = code;
    this.inDoubt = inDoubt;
    this.hasRun = hasRun;
    this.request = request;
    this.transaction = transaction;
    this.pending = pending;
  }
}

/** Removes the names of Java classes from a node's message. @param {string} message */
export const withoutClasses = (message) =>
  message
    .slice(0, 1024)
    .replace(/(threw an exception at height \d+|query has failed): [\w$.]+(?=: |$)/, "$1")
    .replace(/: [\w$.]*(Exception|Error|\w\$[A-Z]\w*)(?=: |$)/g, "");

/**
 * Returns an error and its nested causes, the innermost last. MetaMask wraps a node's error as
 * `data`.
 * @param {any} error @returns {any[]}
 */
export function causesOf(error) {
  const all = new Set([error]);
  for (const each of all) {
    for (const inner of [each?.cause, each?.data, each?.originalError]) {
      if (inner && all.size < 32) all.add(inner);
    }
  }
  return [...all].filter(Boolean);
}

/**
 * Rethrows an error of a wallet or of viem as a RollupError.
 * @param {unknown} cause @returns {never}
 */
export function walletFailure(cause, maybeSent = false) {
  const all = causesOf(cause);
  if (all.some(({ code }) => code === 4001)) {
    throw new RollupError("rejected", "rejected in the wallet", { cause });
  }
  // The long form of viem's messages has the provider's URL, which may hold a key.
  const texts = all
    .map((it) => it.shortMessage ?? it.message)
    .filter((it) => typeof it === "string");
  if (texts.some((text) => /insufficient funds|OutOfFunds/i.test(text))) {
    throw new RollupError("wallet", "the account has too little ether for this and its gas", {
      cause,
    });
  }
  const isRefused = all.some((it) => REFUSALS.includes(it.code));
  const message = texts.at(-1) ?? "the wallet has failed";
  throw new RollupError("wallet", message, { cause, inDoubt: maybeSent && !isRefused });
}

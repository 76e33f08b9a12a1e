/** @import { Hex } from "viem" */

/** A failure with one of the codes in doc/reference/javascript.md. */
export class RollupError extends Error {
  name = "RollupError";

  /**
   * @param {string} code
   * @param {string} message
   * @param {{ inDoubt?: boolean, request?: Hex, transaction?: Hex, cause?: unknown }} details
   */
  constructor(code, message, { inDoubt = false, request, transaction, cause } = {}) {
    super(message, { cause });
    this.code = code;
    /** Whether the request or L1 transaction may have taken effect, or still may. */
    this.inDoubt = inDoubt;
    this.request = request;
    this.transaction = transaction;
  }
}

/** Rethrows an error of a wallet or of viem with a code. @param {any} error @returns {never} */
export function walletFailure(error, inDoubt = false) {
  for (let cause = error; cause; cause = cause.cause) {
    if (cause.code === 4001) throw new RollupError("rejected", "rejected in the wallet", { cause });
  }
  const message = [error.shortMessage ?? error.message, error.details].join(" ").trim();
  throw new RollupError("wallet", message, { cause: error, inDoubt });
}

// Ethereum requests, as in doc/spec/wallets.md#requests.
import { concat, stringToHex } from "viem";
import { Reader, hex, uint, withLength } from "./bytes.js";

/** @import { Hex } from "viem" */
/** @typedef {{ account: Hex, call: string, sequence: bigint, expiry: bigint }} Message */

/** Returns what the account signs with EIP-712. @param {Hex} genesisHash @param {Message} message */
export const typedData = (genesisHash, message) =>
  /** @type {const} */ ({
    domain: { name: "HotShot", version: "1", salt: genesisHash },
    types: {
      Request: [
        { name: "account", type: "address" },
        { name: "call", type: "string" },
        { name: "sequence", type: "uint64" },
        { name: "expiry", type: "uint64" },
      ],
    },
    primaryType: "Request",
    message,
  });

/** @type {(message: Message, signature: Hex) => Hex} */
export function encodeRequest({ account, call, sequence, expiry }, signature) {
  const r = new Reader(signature);
  const [rs, v] = [r.take(64), r.u8()];
  r.end();
  const head = concat(["0x04", withLength(hex(account)), uint(sequence, 8), uint(expiry, 8)]);
  const calls = concat([uint(1, 4), withLength(stringToHex(call))]);
  return concat([head, calls, withLength(concat([rs, uint(v < 2 ? v + 27 : v, 1)]))]);
}

// The checks of doc/spec/wallets.md#accounts that need no access to L1.
import { ed25519 } from "@noble/curves/ed25519";
import { getAddress, hexToString, size } from "viem";
import { check, hex } from "./bytes.js";

/** @import { Hex } from "viem" */

/**
 * Returns an Ethereum address or an Ed25519 public key in lower case. Throws if it is malformed, or
 * is a mixed-case address with a wrong EIP-55 checksum.
 * @param {string} text
 */
export function parseAccount(text) {
  check(
    /^0x([0-9a-f]{40}|[0-9a-f]{64})$/i.test(text),
    "an account must be 0x and 40 or 64 hex digits",
  );
  const [account, digits] = [hex(text), text.slice(2)];
  const hasChecksum = size(account) === 20 && /[a-f]/.test(digits) && /[A-F]/.test(digits);
  check(
    !hasChecksum || getAddress(account).endsWith(digits),
    `${text} has an invalid EIP-55 checksum; check it for typos`,
  );
  return account;
}

/** Whether these are 32 bytes that hold an address at either end. @param {Hex} word */
export const isPadded = (word) => /^0x(0{24}(?!0{16}).{40}|.{40}0{24})$/.test(word);

/**
 * Returns why funds sent to an account would be lost, such as "the bridge", or null.
 * @param {Hex} account @param {Hex} [bridge]
 */
export function objectionTo(account, bridge) {
  if (isPadded(account)) return "a padded address; remove the 24 zeros";
  if (size(account) !== 20) return isKey(account) ? null : "neither an address nor a valid key";
  if (BigInt(account) < 65_536n) return "the zero address, or reserved for precompiled contracts";
  if (isHexText(account)) return "the text of half an address, encoded as bytes";
  return bridge && account === hex(bridge) ? "the bridge" : null;
}

/** @param {Hex} bytes */
const isHexText = (bytes) => /^0x[0-9a-fA-F]+$/.test(hexToString(bytes));

/** @param {Hex} key */
function isKey(key) {
  // One in 16 numbers or texts is a valid key by chance.
  if (/^0x0{24}/.test(key) || isHexText(key)) return false;
  try {
    const point = ed25519.ExtendedPoint.fromHex(key.slice(2));
    return !point.isSmallOrder() && point.isTorsionFree();
  } catch {
    return false;
  }
}

// Ethereum requests, as in doc/spec/wallets.md#requests.
import { secp256k1 } from "@noble/curves/secp256k1";
import { concat, sha256, stringToHex } from "viem";
import { Reader, hex, uint, withLength } from "./bytes.js";

/** @import * as api from "./index.js" */

const ORDER = secp256k1.CURVE.n;
const SIGNATURE_DIGITS = 2 * (4 + 65);

/** @param {Record<string, string>} types */
const fields = (types) => Object.entries(types).map(([name, type]) => ({ name, type }));

/**
 * Makes an object's JSON form add or override the properties of `inJson`, and returns the object.
 * @template {object} T @param {T} object @param {object} inJson
 */
const withJson = (object, inJson) =>
  Object.defineProperty(object, "toJSON", { value: () => ({ ...object, ...inJson }) });

/** @type {typeof api.typedData} */
export function typedData(genesisHash, message) {
  const EIP712Domain = fields({ name: "string", version: "string", salt: "bytes32" });
  const Request = fields({
    account: "address",
    call: "string",
    sequence: "uint64",
    expiry: "uint64",
  });
  // MetaMask needs the domain's type, and ethers refuses it if it is enumerable.
  const types = Object.defineProperty({ Request }, "EIP712Domain", {
    value: EIP712Domain,
    writable: true,
    configurable: true,
  });
  return {
    domain: { name: "HotShot", version: "1", salt: genesisHash },
    types: withJson(types, { EIP712Domain }),
    primaryType: "Request",
    message: withJson(
      { ...message },
      { sequence: `${message.sequence}`, expiry: `${message.expiry}` },
    ),
  };
}

/**
 * Returns a request's ID: the SHA-256 hash of its encoding without the signature. An Ed25519
 * signature is a byte shorter than an Ethereum one.
 * @type {typeof api.requestId}
 */
export const requestId = (request) =>
  sha256(`0x${hex(request).slice(2, (request.startsWith("0x04") ? 0 : 2) - SIGNATURE_DIGITS)}`);

/**
 * Returns the signer, the expiry and the call of a wallet's request, or null if it is none.
 * @param {api.Hex} request
 */
export function decodeRequest(request) {
  try {
    const r = new Reader(request);
    const [, account, , expiry, calls] = [r.u8(), r.bytes(), r.u64(), r.u64(), r.list(r.bytes)];
    r.bytes(); // the signature
    r.end();
    return calls.length === 1 ? { account, expiry, data: calls[0] } : null;
  } catch {
    return null;
  }
}

/** @type {typeof api.encodeRequest} */
export function encodeRequest({ account, call, sequence, expiry }, signature) {
  const r = new Reader(signature);
  const [x, s, v] = [r.take(32), BigInt(r.take(32)), r.u8()];
  r.end();
  // Nodes take only the lower s, and some signers give either.
  const isHigh = 2n * s > ORDER;
  const parity = (v < 2 ? v : v - 27) ^ Number(isHigh);
  const head = concat(["0x04", withLength(hex(account)), uint(sequence, 8), uint(expiry, 8)]);
  const calls = concat([uint(1, 4), withLength(stringToHex(call))]);
  return concat([
    head,
    calls,
    withLength(concat([x, uint(isHigh ? ORDER - s : s, 32), uint(27 + parity, 1)])),
  ]);
}

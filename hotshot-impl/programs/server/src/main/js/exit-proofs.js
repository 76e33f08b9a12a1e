// Reads the static files of a rollup program's command `exit-proofs`, and trusts nothing in them.
import { concat, hexToString, stringToHex } from "viem";
import { calldata, decodeWithdrawal, revertIn } from "./abi.js";
import { Reader, check, hex, listOf } from "./bytes.js";
import { RollupError } from "./errors.js";
import { provenValue } from "./proofs.js";

/** @import { At, Bridge } from "./bridge.js" */
/** @import { Claim, Due, Hex } from "./index.js" */

const FETCH_MILLIS = 30_000;

/** The most unpaid withdrawals that are listed, since anyone can withdraw dust to an address. */
const MAX_CLAIMS = 100;

/**
 * Returns what the files prove that the bridge still owes an address in a block.
 * @param {Bridge} bridge @param {string} directory its URL @param {Hex} owner @param {number} at
 * @returns {Promise<Pick<Due, "claims" | "balance">>}
 */
export async function dueInFiles(bridge, directory, owner, at) {
  const base = baseOf(directory);
  const index = await fetchJson(base, "index.json");
  if (!index) throw unusable(`${base.origin}${base.pathname} has no index.json; check the URL`);
  if (
    `${index.bridge}`.toLowerCase() !== bridge.address ||
    Number(index.chainId) !== bridge.chainId
  )
    throw unusable(`the files are not for the bridge ${bridge.address} on chain ${bridge.chainId}`);
  await requireAnchor(bridge, index, at);

  /** @param {number} number */
  async function readFile(number) {
    const name = `accounts/${owner}${number ? `-${number}` : ""}.json`;
    const file = await fetchJson(base, name);
    if (!file && number > 0) throw unusable(`${name} is missing; use another copy of the files`);
    if (file) await requireAnchor(bridge, file, at);
    return parse(name, file ?? {}, owner);
  }

  let file = await readFile(0);
  const { proof } = file;
  const gwei = proof ? await provenBalance(bridge, owner, proof, at) : 0n;
  const isDue = proof && gwei > 0n && !(await bridge.isDone({ kind: "escape", owner }, at));

  /** @type {Claim[]} */
  const claims = [];
  /** @type {Set<bigint>} */
  const seen = new Set();
  for (let next = 1; ; next++) {
    const fresh = file.all.filter((it) => !seen.has(it.index));
    for (const each of fresh) {
      seen.add(each.index);
      if (claims.length < MAX_CLAIMS && (await isPayable(bridge, each, at))) claims.push(each);
    }
    if (!file.hasMore || claims.length === MAX_CLAIMS) break;
    if (fresh.length === 0) throw unusable(`a file of ${owner} has no new withdrawal`);
    file = await readFile(next);
  }
  claims.sort((a, b) => Number(b.gwei - a.gwei));
  return { claims, balance: isDue ? { owner, gwei, proof } : null };
}

/**
 * Verifies the proof of a balance against the bridge's anchor, and returns what an escape would pay.
 * @param {Bridge} bridge @param {Hex} owner @param {Hex} proof @param {At} at
 * @returns {Promise<bigint>}
 */
export async function provenBalance(bridge, owner, proof, at) {
  const names = ["anchor", "balances", "held"];
  const [anchor, table, held] = await Promise.all(names.map((it) => bridge.read(it, [], at)));
  try {
    const value = provenValue(new Reader(proof), anchor, concat([hex(table), stringToHex(owner)]));
    const digits = value ? hexToString(value).match(/^"(\d+)"$/)?.[1] : "0";
    check(digits, "the entry is not an amount");
    return BigInt(digits) < held ? BigInt(digits) : held;
  } catch (cause) {
    const reason = /** @type {Error} */ (cause).message;
    throw unusable(
      `the proof of the balance of ${owner} is not valid for the bridge's anchor: ${reason}`,
    );
  }
}

/** @param {string} message @param {unknown} [cause] */
const unusable = (message, cause) => new RollupError("invalid_proof", message, { cause });

/** @param {string} directory also with `index.json`, or relative to the page */
function baseOf(directory) {
  const url = URL.parse(directory, globalThis.location?.href);
  check(url && /^https?:$/.test(url.protocol), "the proofs must be at an http or https URL");
  url.pathname = url.pathname.replace(/(\/index\.json|\/)?$/, "/");
  return url;
}

/** Returns a file's JSON, or null if it does not exist. @param {URL} base @param {string} name */
async function fetchJson(base, name) {
  // The query is left out of messages, because it may hold a key.
  const where = `${base.origin}${base.pathname}${name}`;
  try {
    const options = {
      cache: /** @type {const} */ ("no-cache"),
      signal: AbortSignal.timeout(FETCH_MILLIS),
    };
    const response = await fetch(where + base.search, options);
    if (response.status === 404) return null;
    check(response.ok, `status ${response.status}`);
    const json = await response.json().catch(() => null);
    check(json && typeof json === "object", "it is not a JSON object");
    return json;
  } catch (cause) {
    const message = `cannot read ${where}: ${/** @type {Error} */ (cause).message}`;
    throw new RollupError("unavailable", message, { cause });
  }
}

/** @param {Bridge} bridge @param {{ anchor?: unknown, height?: unknown }} file @param {number} at */
async function requireAnchor(bridge, { anchor, height }, at) {
  if (anchor === (await bridge.read("anchor", [], at))) return;
  const [given, needed] = [Number(height), await bridge.read("anchorHeight", [], at)];
  const message = `the files are for the state at height ${given}, not for the bridge's anchor at height ${needed}; they must be written again`;
  throw new RollupError("other_anchor", message);
}

/** @param {string} name @param {any} file @param {Hex} owner */
function parse(name, file, owner) {
  try {
    /** @type {Map<bigint, Claim>} */
    const claims = new Map();
    for (const it of listOf(file.withdrawals ?? [])) {
      const [withdrawal, count, path] = [hex(it.withdrawal), BigInt(it.count), hex(it.path)];
      const claim = { ...decodeWithdrawal(withdrawal), withdrawal, count, path };
      check(claim.to === owner && count === BigInt.asUintN(64, count), "a withdrawal is invalid");
      claims.set(claim.index, claim);
    }
    const proof = file.proof ? hex(file.proof) : null;
    return { proof, all: [...claims.values()], hasMore: file.more === true };
  } catch (cause) {
    throw unusable(`${name} is malformed: ${/** @type {Error} */ (cause).message}`, cause);
  }
}

/**
 * Has the bridge verify a claim, and returns whether it is unpaid. Throws if the claim is false.
 * @param {Bridge} bridge @param {Claim} claim @param {number} at
 */
async function isPayable(bridge, { index, withdrawal, count, path }, at) {
  if (await bridge.isDone({ kind: "claim", index }, at)) return false;
  const call = { to: bridge.address, data: calldata("claim", withdrawal, count, path) };
  return bridge.wallet.ask("eth_call", call, "latest").then(
    () => true,
    (failure) => {
      const error = revertIn(failure) ?? failure;
      if (!["refuses_ether", "nothing_due"].includes(error.code)) throw error;
      return error.code === "refuses_ether"; // Its recipient can name another address.
    },
  );
}

// The checks of doc/spec/wallets.md#accounts that keep funds from going where nobody can spend them.
import { numberToHex, pad, parseGwei, size } from "viem";
import { isPadded, objectionTo, parseAccount } from "./accounts.js";
import { check, hex } from "./bytes.js";
import { within } from "./time.js";

/** @import { Bridge } from "./bridge.js" */
/** @import { Context } from "./hotshot.js" */
/** @import { Client, Hex } from "./index.js" */

/** The most concurrent checks on L1, so that a call with many recipients does not flood the wallet. */
const MAX_CHECKS = 8;
/** How long a call waits for L1 to say whether an account has code. Calls must work without L1. */
const CODE_MILLIS = 3000;
const LEAST_PAYMENT = parseGwei("1");

/** @param {string | null} what */
const refuse = (what) => check(!what, `funds for this account would be lost: it is ${what}`);

/**
 * Returns why the bridge could never pay an address that has code, or null.
 * @param {Bridge} bridge @param {Hex} to
 */
async function objectionToCode(bridge, to) {
  await bridge.verify();
  const light = hex(await bridge.read("lightClient"));
  if (to === light) return "the light client";
  // No contract names the stake table, so the address itself is asked.
  const seals = size(await bridge.probe(to, "nextSeal()")) === 64;
  if (seals && (await bridge.probe(to, "lightClient()")) === pad(light)) return "the stake table";

  const [from, value] = [bridge.address, numberToHex(LEAST_PAYMENT)];
  // An empty bridge could pay nobody. Not every provider can override a balance.
  const isEmpty = BigInt(await bridge.wallet.ask("eth_getBalance", from, "latest")) < LEAST_PAYMENT;
  const overrides = isEmpty ? [{ [from]: { balance: value } }] : [];
  const isPaid = await bridge.attempt({ from, to, value }, ...overrides);
  return isPaid ? null : "a contract that refuses ether";
}

/**
 * Returns the recipient of a payment by the bridge in lower case, or throws if it would be lost.
 * @param {Bridge} bridge @param {string} address
 */
export async function checkRecipient(bridge, address) {
  check(/^0x[0-9a-f]{40}$/i.test(address), "a recipient must be 0x and 40 hex digits");
  const to = parseAccount(address);
  let what = objectionTo(to, bridge.address);
  if (!what) {
    await bridge.verify();
    if ((await bridge.codeOf(to)) !== "0x") what = await objectionToCode(bridge, to);
  }
  check(!what, `a withdrawal to ${to} would be lost: it is ${what}`);
  return to;
}

/**
 * Throws if a deposit's data is an address that could not sign a call to spend the deposit.
 * @param {Bridge} bridge @param {Hex} data
 */
export async function checkBeneficiary(bridge, data) {
  if (size(data) !== 20 && !isPadded(data)) return;
  refuse(objectionTo(data, bridge.address));
  check(
    !(await bridge.isContract(data)),
    "this account is a contract, which cannot sign, and can spend only through calls from L1. " +
      "If the chain runs those and the contract makes them, deposit with { raw: true }",
  );
}

/** @param {Context} context @param {() => Bridge} bridge @returns {Client["checkAccount"]} */
export function accountChecker({ options, wallet }, bridge) {
  /** @type {Promise<unknown>[]} */
  const lanes = Array(MAX_CHECKS).fill(Promise.resolve());
  let turn = 0;
  /** When L1 has last failed to answer. The checks that were waiting then are skipped. */
  let failedAt = -Infinity;

  /** @param {Hex} account @param {number} askedAt */
  async function objectionOnL1(account, askedAt) {
    if (failedAt > askedAt) return null;
    const code = (async () => (await bridge().requireChain(), bridge().codeOf(account)))();
    const found = await within(CODE_MILLIS, code, "no answer").catch(() => null);
    if (!found) failedAt = Date.now();
    return found && found !== "0x" ? objectionToCode(bridge(), account) : null;
  }

  return async (text) => {
    const account = parseAccount(text);
    refuse(objectionTo(account, options.l1?.bridge));
    if (options.l1 && options.wallet && size(account) === 20 && account !== wallet().account) {
      const [lane, askedAt] = [turn++ % MAX_CHECKS, Date.now()];
      const objection = lanes[lane].then(() => objectionOnL1(account, askedAt));
      lanes[lane] = objection.catch(() => null);
      refuse(await objection);
    }
    return account;
  };
}

// Deposits, and the lists of withdrawals: the functions that need both L1 and the rollup's nodes.
import { keccak256, size, stringToHex } from "viem";
import { calldata, decodeClaim } from "./abi.js";
import { parseAccount } from "./accounts.js";
import { check, hex, listOf } from "./bytes.js";
import { RollupError } from "./errors.js";
import { accountChecker, checkBeneficiary, checkRecipient } from "./recipients.js";

/** @import { Context } from "./hotshot.js" */
/** @import { Claim, Client, Hex, Progress, Withdrawal } from "./index.js" */
/** @import { OpenL1 } from "./payouts.js" */

const MAX_LISTED = 1000;
const MAX_PAGES = 1000;
const MAX_ID_LENGTH = 256;
/** The age above which the checks before a deposit are repeated, because the user was slow to sign. */
const STALE_MILLIS = 10_000;
/**
 * The text that a wallet signs before a deposit, to show that it can sign calls. It is signed with
 * an expiry of 0, so it can never run.
 */
const TEST_CALL = "This signature shows that your wallet can use its deposit. It costs nothing.";

/** @param {{ gwei: bigint }} a @param {{ gwei: bigint }} b */
const largestFirst = (a, b) => Number(b.gwei - a.gwei);

/** @param {Context} context @param {OpenL1} l1 */
export function funds(context, l1) {
  const { nodes, wallet } = context;
  /**
   * The indices of the withdrawals whose payment L1 has finalized, so that a page that polls does
   * not ask about them again.
   * @type {Set<bigint>}
   */
  const paid = new Set();

  /** Throws unless the rollup follows the bridge, and decides blocks now. */
  async function requireRunning() {
    const { address } = l1().bridge;
    await nodes.ask("info", (body) => {
      check(body.bridge?.toLowerCase() === address, `the node does not follow ${address}`);
      check(body.rules >= 3, "Ethereum accounts need state rules version 3");
    });
    // Such a read waits for a new block.
    await nodes
      .ask("state?key=0x00&consistency=linearizable", (body) => BigInt(body.height))
      .catch((cause) => {
        const message = `nothing was sent, because the rollup is not deciding blocks: ${cause.message}`;
        throw new RollupError("halted", message, { cause });
      });
  }

  /** @type {Client["deposit"]} */
  async function deposit(gwei, progress = () => {}, data = wallet().account, { raw, id } = {}) {
    const [bytes, { bridge, payments }] = [hex(data), l1()];
    check(typeof gwei === "bigint" && gwei > 0n, "a deposit must be a positive bigint of gwei");
    check(size(bytes) >= 1 && size(bytes) <= 4096, "a deposit's data must be 1 to 4,096 bytes");
    if (!raw && size(bytes) === 20) parseAccount(data);

    let isSigning = false;
    /** Reports the test signature and the transaction's as one step. @type {Progress} */
    const report = (step, transaction) => {
      if (!isSigning || step !== "signing") progress(step, transaction);
      isSigning ||= step === "signing";
    };

    async function prepare() {
      await bridge.requireOpen();
      const isOwn = bytes === wallet().account;
      if (!raw && !isOwn) await checkBeneficiary(bridge, bytes);
      await requireRunning();
      if (raw || !isOwn || wallet().hasSigned) return;
      const askedAt = Date.now();
      report("signing");
      await wallet().sign(TEST_CALL, 0n);
      if (Date.now() - askedAt > STALE_MILLIS) await prepare();
    }
    const input = id === undefined ? calldata("deposit", bytes) : await orderCall(bytes, id);
    return payments.deposit({ gwei: `${gwei}`, input, order: id }, report, prepare);
  }

  /** Returns the input of a deposit with an id, which the bridge checks if it can. @param {Hex} data @param {string} id */
  async function orderCall(data, id) {
    check(
      typeof id === "string" && id.isWellFormed() && id.length >= 1 && id.length <= MAX_ID_LENGTH,
      `an id must be text of 1 to ${MAX_ID_LENGTH} characters`,
    );
    const { bridge, payments } = l1();
    const once = calldata("depositOnce", data, keccak256(stringToHex(id)));
    // A repeat needs no answer from L1 for this, so that it cannot fail as if nothing had been sent.
    const earlier = payments.journal.attemptOf(id);
    const hasIds = earlier
      ? earlier.input.startsWith(once.slice(0, 10))
      : (await bridge.verify(), (await bridge.delay()) !== null);
    return hasIds ? once : calldata("deposit", data);
  }

  /**
   * Returns the largest of the account's withdrawals in a node's list that are not known to be paid,
   * because anybody can send an account many tiny ones, and the index after the list's last.
   * @template {{ index: bigint, to: Hex, gwei: bigint }} T
   * @param {string} path @param {bigint} from @param {(body: any) => T[]} read
   */
  async function listed(path, from, read) {
    /** @type {T[]} */
    const largest = [];
    const to = wallet().account;
    for (let i = 0; i < MAX_PAGES; i++) {
      const page = await nodes.ask(`${path}to=${to}&from=${from}`, (body) => {
        const all = read(body);
        check(
          all.every((each) => each.to === to && each.index >= from),
          "a withdrawal was not asked for",
        );
        return all;
      });
      if (page.length === 0) break;
      from = page[page.length - 1].index + 1n;
      largest.push(...page.filter(({ index }) => !paid.has(index)));
      largest.sort(largestFirst).splice(MAX_LISTED);
    }
    return { largest, next: from };
  }

  /** @param {bigint} from */
  const confirmed = (from) =>
    listed("claims?", from, (body) => listOf(body.claims).map((it) => decodeClaim(it.encoded)));

  /** @template {{ index: bigint }} T @param {T[]} withdrawals */
  async function* unpaid(withdrawals) {
    for (const each of withdrawals) {
      const { bridge } = l1();
      const call = { kind: /** @type {const} */ ("claim"), index: each.index };
      await bridge.verify();
      if (!(await bridge.isDone(call))) yield each;
      else if (await bridge.isDone(call, "finalized").catch(() => false)) paid.add(each.index);
    }
  }

  /** @type {Client["claims"]} */
  async function* claims(from = 0n) {
    yield* unpaid((await confirmed(from)).largest);
  }

  /** @type {Client["withdrawals"]} */
  async function* withdrawals(atLeast = 0n) {
    const { largest, next } = await confirmed(0n);
    const waiting = await listed(`withdrawals?consistency=at_least:${atLeast}&`, next, (body) =>
      listOf(body.withdrawals).map((it) => ({
        index: BigInt(it.index),
        to: hex(it.to),
        gwei: BigInt(it.gwei),
        refundOf: it.refund_of == null ? null : BigInt(it.refund_of),
      })),
    );
    /** @param {Omit<Withdrawal, "claim">} withdrawal @param {Claim | null} claim */
    const entry = ({ index, gwei, refundOf }, claim) => ({ index, gwei, refundOf, claim });
    const all = [
      ...largest.map((it) => entry(it, it)),
      ...waiting.largest.map((it) => entry(it, null)),
    ];
    yield* unpaid(all.sort(largestFirst));
  }

  return {
    checkAccount: accountChecker(context, () => l1().bridge),
    /** @type {Client["checkRecipient"]} */
    checkRecipient: async (address) => checkRecipient(l1().bridge, address),
    deposit,
    claims,
    withdrawals,
  };
}

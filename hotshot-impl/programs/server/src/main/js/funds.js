// Deposits and claims, and the checks that keep funds from going where nobody can spend them.
import { size } from "viem";
import { isPadded, objectionTo, parseAccount } from "./accounts.js";
import { Bridge, claimCall, decodeClaim, depositCall } from "./bridge.js";
import { check, hex, listOf } from "./bytes.js";
import { Payments } from "./payments.js";
import { within } from "./time.js";

/** @import { Context } from "./hotshot.js" */
/** @import { Claim, Client } from "./index.js" */

const MAX_CLAIMS = 1000;
const MAX_PAGES = 1000;
/**
 * The most concurrent L1 checks of whether an account is one of the rollup's contracts, so that a
 * call with many recipients does not flood the wallet.
 */
const MAX_CONTRACT_CHECKS = 8;
const CONTRACT_CHECK_MILLIS = 3000;
/**
 * The text that a wallet signs before a deposit, to show that it can sign calls. It is signed with
 * an expiry of 0, so it can never run.
 */
const TEST_CALL = "This signature shows that your wallet can use its deposit. It costs nothing.";

/** @param {string | null} what */
const refuse = (what) => check(!what, `funds for this account would be lost: it is ${what}`);

/** @param {Context} context */
export function funds(context) {
  const { options, nodes, wallet } = context;
  /**
   * The indices of the withdrawals known to be paid out, so that a page that polls does not ask L1
   * about them again.
   * @type {Set<bigint>}
   */
  const paid = new Set();
  /** @type {{ bridge: Bridge, payments: Payments } | undefined} */
  let opened;
  let contractChecks = 0;

  function l1() {
    check(options.l1?.bridge && options.l1.chainId, "this function needs l1.bridge and l1.chainId");
    const bridge = opened?.bridge ?? new Bridge(wallet(), options.l1, options.genesisHash);
    opened ??= { bridge, payments: new Payments(bridge, context) };
    return { ...opened, settings: options.l1 };
  }

  /** @type {Client["checkAccount"]} */
  async function checkAccount(text) {
    const account = parseAccount(text);
    refuse(objectionTo(account, options.l1?.bridge));
    if (
      options.l1 &&
      options.wallet &&
      size(account) === 20 &&
      account !== wallet().account &&
      contractChecks < MAX_CONTRACT_CHECKS
    ) {
      // Calls must work without L1. A machine's own check knows these contracts too.
      const contract = async () => l1().bridge.objectionTo(account);
      contractChecks++;
      const what = await within(CONTRACT_CHECK_MILLIS, contract(), "no answer").catch(() => null);
      contractChecks--;
      refuse(what);
    }
    return account;
  }

  /** @type {Client["checkRecipient"]} */
  async function checkRecipient(address) {
    check(/^0x[0-9a-f]{40}$/i.test(address), "a recipient must be 0x and 40 hex digits");
    const [to, { bridge }] = [parseAccount(address), l1()];
    const what = objectionTo(to, bridge.address) ?? (await bridge.objectionTo(to));
    check(!what, `a withdrawal to ${to} would be lost: it is ${what}`);
    return to;
  }

  /** @type {Client["deposit"]} */
  async function deposit(gwei, progress = () => {}, data = wallet().account, { raw } = {}) {
    const [bytes, { bridge, payments }] = [hex(data), l1()];
    check(typeof gwei === "bigint" && gwei > 0n, "a deposit must be a positive bigint of gwei");
    check(size(bytes) >= 1 && size(bytes) <= 4096, "a deposit's data must be 1 to 4,096 bytes");
    if (!raw && size(bytes) === 20) parseAccount(data);
    await nodes.ask("info", (body) => {
      check(
        body.bridge?.toLowerCase() === bridge.address,
        `the node does not follow ${bridge.address}`,
      );
      check(body.rules >= 3, "Ethereum accounts need state rules version 3");
    });
    async function prepare() {
      await bridge.requireOpen();
      if (raw) return;
      if (bytes === wallet().account) {
        if (!wallet().hasSigned) await wallet().sign(TEST_CALL, 0n);
      } else if (size(bytes) === 20 || isPadded(bytes)) {
        await checkAccount(data);
        refuse((await bridge.isContract(bytes)) ? "a contract, which cannot sign calls" : null);
      }
    }
    const done = await payments.pay(
      { gwei: `${gwei}`, input: depositCall(bytes) },
      progress,
      prepare,
    );
    return /** @type {NonNullable<typeof done>} */ (done);
  }

  /**
   * Yields the wallet's withdrawals that L1 has not paid out yet. The largest come first, because
   * anybody can send an account many tiny withdrawals.
   * @type {Client["claims"]}
   */
  async function* claims(from = 0n) {
    const largest = [];
    const to = wallet().account;

    for (let i = 0; i < MAX_PAGES; i++) {
      /** @type {Claim[]} */
      const page = await nodes.ask(`claims?to=${to}&from=${from}`, (body) => {
        const all = listOf(body.claims).map((each) => decodeClaim(each.encoded));
        check(
          all.every((each) => each.to === to && each.index >= from),
          "a claim was not asked for",
        );
        return all;
      });
      if (page.length === 0) break;
      from = page[page.length - 1].index + 1n;
      largest.push(...page.filter(({ index }) => !paid.has(index)));
      largest.sort((a, b) => Number(b.gwei - a.gwei)).splice(MAX_CLAIMS);
    }
    for (const each of largest) {
      if (await l1().bridge.isPaid(each.index)) paid.add(each.index);
      else yield each;
    }
  }

  /** @type {Client["claim"]} */
  async function claim(claim, progress = () => {}) {
    const { bridge, payments } = l1();
    if (await bridge.isPaid(claim.index)) return;
    const call = { gwei: `${claim.gwei}`, claimed: `${claim.index}`, input: claimCall(claim) };
    await payments
      .pay(call, progress, () => bridge.requireChain())
      .catch(async (error) => {
        if (!(await bridge.isPaid(claim.index).catch(() => false))) throw error;
      });
  }

  /** @type {Client["pending"]} */
  const pending = () =>
    l1()
      .payments.journal.list()
      .map(({ id, claimed, gwei, hash }) => ({
        id,
        kind: claimed ? "claim" : "deposit",
        gwei: BigInt(gwei),
        transaction: hash,
      }));

  /** @type {Client["resume"]} */
  async function resume(id, progress = () => {}) {
    const { payments } = l1();
    const sent = payments.journal.list().find((it) => it.id === id);
    check(sent, `nothing is pending with the id ${id}`);
    return payments.follow(sent, progress);
  }

  /** @type {Client["forget"]} */
  const forget = (id) => l1().payments.journal.remove(id);

  const switchChain = async () => wallet().switchChain(l1().settings);

  return {
    checkAccount,
    checkRecipient,
    deposit,
    claims,
    claim,
    pending,
    resume,
    forget,
    switchChain,
  };
}

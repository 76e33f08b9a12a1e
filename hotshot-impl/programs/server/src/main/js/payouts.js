// The functions that need only L1: claims, the exit from a halted rollup, and pending transactions.
import { bridgeError, callOf, calldata, freezableDate, whenFreezable } from "./abi.js";
import { Bridge } from "./bridge.js";
import { check, hex } from "./bytes.js";
import { RollupError } from "./errors.js";
import { dueInFiles, provenBalance } from "./exit-proofs.js";
import { Payments } from "./payments.js";
import { parseAccount } from "./accounts.js";
import { checkRecipient } from "./recipients.js";

/** @import { BridgeContext } from "./hotshot.js" */
/** @import { BridgeClient, Hex, Progress } from "./index.js" */
/** @typedef {ReturnType<typeof opener>} OpenL1 */

/**
 * Returns a function that gives the bridge and its payments. Only its first call needs the wallet
 * and `l1`, which a client that only reads lacks.
 * @param {BridgeContext} context
 */
export function opener(context) {
  const { options, wallet } = context;
  /** @type {{ bridge: Bridge, payments: Payments } | undefined} */
  let opened;
  return () => {
    check(options.l1?.bridge && options.l1.chainId, "this function needs l1.bridge and l1.chainId");
    const bridge = opened?.bridge ?? new Bridge(wallet(), options.l1, options.genesisHash);
    opened ??= { bridge, payments: new Payments(bridge, context) };
    return { ...opened, settings: options.l1 };
  };
}

/** @param {BridgeContext} context @param {OpenL1} l1 @returns {Omit<BridgeClient, "account">} */
export function payouts({ wallet }, l1) {
  async function verified() {
    const { bridge } = l1();
    await bridge.verify();
    return bridge;
  }

  async function withExit() {
    const bridge = await verified();
    if (await bridge.delay()) return bridge;
    const message =
      "this bridge has no exit: it cannot be frozen, and pays only settled withdrawals";
    throw new RollupError("no_exit", message);
  }

  async function frozen() {
    const bridge = await withExit();
    if (await bridge.isFrozen()) return bridge;
    const when = whenFreezable(await bridge.read("freezableAt"));
    throw new RollupError("not_frozen", `the bridge must be frozen first: ${when}`);
  }

  /** @param {Hex} input @param {bigint} gwei @param {Progress} progress */
  function payOut(input, gwei, progress = () => {}) {
    const { bridge, payments } = l1();
    check(typeof gwei === "bigint" && gwei >= 0n, "pass an entry that the client has listed");
    return payments.payOut({ input, gwei: `${gwei}` }, progress, () => bridge.requireChain());
  }

  /** @type {BridgeClient["exitStatus"]} */
  async function exitStatus() {
    const bridge = await verified();
    const delay = await bridge.delay();
    if (!delay)
      return {
        hasExit: false,
        isFrozen: false,
        isLate: false,
        canFreeze: false,
        freezableAt: null,
      };
    const { number, time } = await bridge.block("latest");
    const [isFrozen, at] = await Promise.all([
      bridge.isFrozen(number),
      bridge.read("freezableAt", [], number),
    ]);
    const [isLate, canFreeze] = [time + delay / 2n > at, !isFrozen && time > at];
    return { hasExit: true, isFrozen, isLate, canFreeze, freezableAt: freezableDate(at) };
  }

  /** @type {BridgeClient["freeze"]} */
  async function freeze(progress) {
    await withExit();
    return payOut(calldata("freeze"), 0n, progress);
  }

  /** @type {BridgeClient["due"]} */
  async function due(proofs, account = wallet().account) {
    const [owner, bridge] = [parseAccount(account), await withExit()];
    check(owner.length === 42, "only an Ethereum address can be paid on L1");
    const { number: head } = await bridge.block("latest");
    const inFiles = proofs && (await dueInFiles(bridge, proofs, owner, head));
    const deposits = [];
    for await (const it of bridge.messages(await bridge.read("next", [], head), head, head)) {
      if (it.sender === owner && it.gwei > 0n && !(await bridge.read("refunded", [it.index], head)))
        deposits.push({ index: it.index, gwei: it.gwei });
    }
    const isFrozen = await bridge.isFrozen(head);
    return { isFrozen, deposits, ...(inFiles || { claims: [], balance: null }) };
  }

  /** @type {BridgeClient["claim"]} */
  async function claim({ withdrawal, count, path, gwei }, progress, { to } = {}) {
    const bridge = await verified();
    if (to === undefined) return payOut(calldata("claim", withdrawal, count, path), gwei, progress);
    if ((await bridge.delay()) === null)
      throw new RollupError("no_exit", "this bridge pays a withdrawal only to its own recipient");
    const recipient = await checkRecipient(bridge, to);
    return payOut(calldata("claimTo", withdrawal, count, path, recipient), gwei, progress);
  }

  /** @type {BridgeClient["refund"]} */
  async function refund({ index, gwei }, progress, { to } = {}) {
    const bridge = await frozen();
    const input =
      to === undefined
        ? calldata("refund", index)
        : calldata("refundTo", index, await checkRecipient(bridge, to));
    return payOut(input, gwei, progress);
  }

  /** @type {BridgeClient["escape"]} */
  async function escape(balance, progress, { to } = {}) {
    check(balance?.owner, "there is no balance to pay; pass the one that `due` has listed");
    const [owner, proof, bridge] = [hex(balance.owner), hex(balance.proof), await frozen()];
    const gwei = await provenBalance(bridge, owner, proof, "latest");
    if (to === undefined) return payOut(calldata("escape", owner, proof), gwei, progress);
    if (owner !== wallet().account) throw bridgeError("NotPayee", [owner]);
    return payOut(calldata("escapeTo", await checkRecipient(bridge, to), proof), gwei, progress);
  }

  /** @type {BridgeClient["pending"]} */
  const pending = () =>
    l1()
      .payments.journal.list()
      .flatMap(({ id, input, gwei, hash }) => {
        const call = callOf(input);
        if (!call) return [];
        const entry = { id, kind: call.kind, gwei: BigInt(gwei), transaction: hash };
        return ["index" in call ? { ...entry, index: call.index } : entry];
      });

  /** @type {BridgeClient["resume"]} */
  async function resume(id, progress = () => {}) {
    const { payments } = l1();
    const sent = payments.journal.list().find((it) => it.id === id && callOf(it.input));
    check(sent, `nothing is pending with the id ${id}`);
    return payments.outcomes.follow(sent, progress);
  }

  /** @type {BridgeClient["forget"]} */
  const forget = (id) => l1().payments.journal.remove(id);

  const switchChain = async () => wallet().switchChain(l1().settings);

  return { exitStatus, freeze, due, claim, refund, escape, pending, resume, forget, switchChain };
}

// Returns a user's ether from a rollup that has stopped for good. It needs only a wallet, and the
// files that the program's command `exit-proofs` writes beside this one.
import { connectBridge } from "./hotshot.js";
import { l1Of, readInfo, readJson } from "./info.js";
import { isPending, payOut, resume } from "./payments.js";
import { $, button, element, ether, repeat, retry, row, show, time } from "./view.js";
import { offerWallets } from "./wallets.js";

/** @import { BridgeClient, Pending } from "./hotshot.js" */
/** @import { Send } from "./payments.js" */

/** The bridge, and the URL of the proofs if this site has them. Otherwise a node serves the page. */
const { l1, proofs } = await retry(async () => {
  const index = await readJson("index.json");
  if (!index?.bridge) return { l1: l1Of(await readInfo()), proofs: undefined };
  const l1 = { bridge: index.bridge, chainId: index.chainId };
  return { l1, proofs: new URL(".", location.href).href };
});

/** @param {BridgeClient} bridge */
async function showBridge(bridge) {
  const { hasExit, isFrozen, canFreeze, isLate, freezableAt } = await bridge.exitStatus();
  const date = freezableAt ? time(freezableAt) : "";
  $("status").textContent = !hasExit
    ? "This bridge has no exit. It pays only withdrawals that the rollup has settled."
    : isFrozen
      ? "The bridge is frozen. It pays the balances of the last settled state, including the cash in open orders, and refunds later deposits. Gold is not paid."
      : canFreeze
        ? `The rollup has not settled in time, so anyone can freeze its bridge since ${date}. That ends the rollup for good, undoes all that is not settled, and lets everybody take their ether out.`
        : isLate
          ? `Settlement is late. Unless it resumes, anyone can freeze the bridge from ${date}. Come back then.`
          : "The bridge cannot be frozen: settlement is not late. Withdraw on the exchange's page.";
  const freeze = () => payOut(bridge, { kind: "freeze", gwei: 0n }, bridge.freeze);
  const isOffered = canFreeze && !isFrozen && !isPending(bridge, "freeze");
  show("actions", isOffered ? [button("Freeze the bridge", "freeze", freeze)] : []);
}

/** @param {BridgeClient} bridge */
async function showDue(bridge) {
  if (!(await bridge.exitStatus()).hasExit) return void ($("hint").textContent = "");
  /** @type {unknown} */
  let failure;
  // Refunds need no proofs, so files that do not fit must not hide them.
  const { isFrozen, balance, deposits, claims } = await bridge.due(proofs).catch((error) => {
    failure = error;
    return bridge.due();
  });

  /** @param {string} what @param {Pending["kind"]} kind @param {{ gwei: bigint, index?: bigint }} item @param {Send} send */
  function line(what, kind, { gwei, index }, send) {
    const wait = isPending(bridge, kind, index)
      ? "Being paid"
      : !isFrozen && kind !== "claim" && "After a freeze";
    const state = wait
      ? element("span", [wait], { className: "note" })
      : button("Take out", `${kind}-${index}`, () => payOut(bridge, { kind, gwei }, send));
    return row([what, `${ether(gwei)} ETH`, state]);
  }

  const rows = [
    ...(balance ? [balance] : []).map((it) =>
      line("Balance", "escape", it, (progress) => bridge.escape(it, progress)),
    ),
    ...deposits.map((it) =>
      line("Deposit, not settled", "refund", it, (progress) => bridge.refund(it, progress)),
    ),
    ...claims.map((it) =>
      line("Withdrawal", "claim", it, (progress) => bridge.claim(it, progress)),
    ),
  ];
  show("due", rows);
  $("hint").textContent =
    !proofs || failure
      ? 'Balances and withdrawals are missing here. They need the site that an operator writes with "exit-proofs".'
      : rows.length === 0
        ? "This site's files show nothing more that the bridge owes to this account."
        : "";
  if (failure) throw failure;
}

await offerWallets(Number(l1.chainId), async (wallet) => {
  const bridge = await connectBridge({ wallet, l1 });
  // Only a node knows a deposit's outcome. One that is not settled is listed for its refund.
  for (const each of bridge.pending()) if (each.kind !== "deposit") resume(bridge, each);
  repeat(
    () => showBridge(bridge),
    () => showDue(bridge),
  );
  return bridge;
});

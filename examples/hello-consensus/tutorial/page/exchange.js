// The exchange's page. hotshot.js is written by the program's commands `dev` and `bundle`.
import { track } from "./activity.js";
import { FEE, call, resumeCall } from "./calls.js";
import { connect } from "./hotshot.js";
import { l1Of, readInfo } from "./info.js";
import { balance, showBalances, showOrders, showWithdrawals } from "./panels.js";
import { follow, resume } from "./payments.js";
import { trades } from "./trades.js";
import { $, bind, element, format, number, repeat, retry, show, time } from "./view.js";
import { offerWallets } from "./wallets.js";

/** @import { Client, Provider } from "./hotshot.js" */
/** @import { Info } from "./info.js" */

const MAX_INT = 2n ** 31n - 1n;

/** @type {Client} */
let rollup;
let isReachable = true;
/** The block of the balances shown, and whether the last attempt to renew them has succeeded. */
let proof = { height: 0n, isCurrent: false };
/** The warning that settlement is late, or that the bridge is frozen. */
let warning = "";

// The promise ends once the wallet has sent the deposit, because its delivery takes minutes.
bind($("deposit"), () => {
  const sent = Promise.withResolvers();
  const title = `Deposit ${$("amount").value} ETH`;
  const ended = track(title, ["checking", "signing", "mining", "delivering"], async (entry) => {
    const gwei = number("amount");
    await rollup.switchChain();
    await follow(rollup, "deposit", entry, (progress) =>
      rollup.deposit(gwei, (step, transaction) => {
        progress(step, transaction);
        if (transaction) sent.resolve(null);
      }),
    );
  });
  return Promise.race([sent.promise, ended]);
});

bind($("withdraw"), () =>
  call(rollup, `Withdraw ${$("amount").value} ETH`, "Withdraw", () => ({
    to: rollup.account,
    gwei: number("amount"),
  })),
);

bind($("withdraw-all"), () =>
  call(rollup, "Withdraw all free cash", "Withdraw", async () => {
    const { free } = await balance(rollup, "cash");
    if (free <= FEE) throw new Error("no free cash would be left after the fee");
    return { to: rollup.account, gwei: free - FEE };
  }),
);

for (const side of ["Buy", "Sell"]) {
  bind($(side.toLowerCase()), () =>
    call(rollup, `${side} ${$("quantity").value} gold at ${$("price").value} ETH`, "Place", () => ({
      side: side.toUpperCase(),
      quantity: number("quantity", MAX_INT, 0),
      price: number("price", MAX_INT),
    })),
  );
}

function showStatus() {
  document.body.classList.toggle("stale", !isReachable || (proof.height > 0n && !proof.isCurrent));
  if (proof.height > 0n) {
    $("proven").textContent =
      isReachable && proof.isCurrent
        ? `✓ Proof verified at block ${format(proof.height)}`
        : `Out of date, as of block ${format(proof.height)}`;
  }
  const text =
    warning || (isReachable ? "" : "The page keeps trying. If the rollup has stopped for good:");
  const link = element("a", ["Take your ether out on L1."], { href: "exit.html" });
  show("notice", text ? [element("span", [`${text} `, link])] : []);
}

/** Ends the page for good, since nothing on it is true of the node's new chain. */
function leaveChain() {
  const text = "The node now has another chain, as after a restart of dev without its state. ";
  const reload = element("button", ["Reload"], { onclick: () => location.reload() });
  for (const part of document.body.children) part.toggleAttribute("hidden", true);
  document.body.append(element("section", [text, reload], { role: "alert" }));
}

async function checkNodes() {
  try {
    await rollup.checkNodes();
    isReachable = true;
  } catch (error) {
    isReachable = false;
    if (/** @type {{ code?: string }} */ (error).code !== "other_chain") throw error;
    leaveChain();
    await new Promise(() => {});
  } finally {
    showStatus();
  }
}

async function renewBalances() {
  try {
    proof = { height: await showBalances(rollup), isCurrent: true };
  } catch (error) {
    proof.isCurrent = false;
    throw error;
  } finally {
    showStatus();
  }
}

async function checkSettlement() {
  const { isFrozen, isLate, freezableAt } = await rollup.exitStatus();
  if (isFrozen)
    warning = "The bridge is frozen, so this rollup has ended, and these balances no longer count.";
  else if (isLate && freezableAt)
    warning = `Settlement on L1 is late. From ${time(freezableAt)}, anyone can freeze the bridge, which undoes all that is not settled.`;
  else warning = "";
  showStatus();
}

/** @param {Info} info @param {Provider} [wallet] */
async function open(info, wallet) {
  const l1 = l1Of(info);
  const nodes = [new URL(".", location.href).href];
  rollup = await connect({ nodes, genesisHash: info.genesis_hash, l1, wallet, timeout: 5000 });
  return rollup;
}

const info = await retry(async () => {
  try {
    isReachable = false;
    const info = await readInfo();
    await open(info);
    isReachable = true;
    return info;
  } finally {
    showStatus();
  }
});
repeat(checkNodes, () => showOrders(rollup));
await offerWallets(Number(info.l1_chain_id), async (wallet) => {
  await open(info, wallet);
  document.querySelectorAll("fieldset").forEach((fields) => (fields.disabled = false));
  for (const each of rollup.pending()) resume(rollup, each);
  for (const each of rollup.pendingCalls()) resumeCall(rollup, each);
  repeat(renewBalances, () => showWithdrawals(rollup), checkSettlement, trades(rollup, info));
  return rollup;
});

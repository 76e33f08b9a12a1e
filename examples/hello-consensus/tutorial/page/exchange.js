// hotshot.js is written by the program's commands `dev` and `bundle`.
import { connect, findWallets } from "./hotshot.js";
import { $, button, element, ether, format, number, row, show, track } from "./view.js";

/** @import { Client, Deposit, FoundWallet, Progress, Provider } from "./hotshot.js" */
/** @import { Action, Step } from "./view.js" */

const FEE = 1n;
const MAX_PRICE = 2n ** 31n - 1n;
const CONFIRM_MILLIS = 1_800_000;
const READ_MILLIS = 60_000;
const ROWS = 6; // of claims, and of each side of the book

const pause = () => new Promise((resolve) => setTimeout(resolve, 1500));

/** @type {Client} */
let rollup;
let height = 0n; // of the user's last call, so that no read is older
let chainId = 0;

/** Tracks an action, and offers to resolve its doubt. @param {string} title @param {Step[]} steps @param {Action} action */
function run(title, steps, action) {
  return track(title, steps, action, ({ request, pending }) => ({
    ...(request && { Retry: () => void run(title, ["submitting"], () => rollup.submit(request)) }),
    ...(pending && { "Check again": () => resume(pending), Dismiss: () => rollup.forget(pending) }),
  }));
}

/** @param {Deposit | undefined} deposit */
function requireCredit(deposit) {
  if (deposit?.refunded) throw new Error("the exchange has refused the deposit; claim its refund");
}

/** Waits for the transactions of an earlier visit, or for one of them. @param {string} [only] */
function resume(only) {
  for (const { id, kind, gwei, transaction } of rollup
    .pending()
    .filter((it) => !only || it.id === only)) {
    const title = `${kind === "claim" ? "Claim" : "Deposit"} ${ether(gwei)} ETH`;
    run(title, kind === "claim" ? ["mining"] : ["mining", "delivering"], (progress) =>
      rollup.resume(id, progress).then(requireCredit),
    );
    if (transaction) continue;
    const onclick = () => (rollup.forget(id), location.reload());
    $("activity").firstElementChild?.append(
      element("button", ["I did not approve it"], { onclick }),
    );
  }
}

/** @param {string} name @param {object} fields @param {Progress} progress */
async function call(name, fields, progress) {
  const outcome = await rollup.call(name, { fee: FEE, ...fields }, progress).catch((error) => {
    // The machine counts cash in gwei.
    if (error.message.includes("too little cash: ")) {
      error.message = `${error.message}`.replace(
        /(?<=has |needs )\d+/g,
        (gwei) => `${ether(BigInt(gwei))} ETH`,
      );
    }
    throw error;
  });
  height = outcome.height;
  return outcome;
}

$("deposit").onclick = () =>
  run(`Deposit ${$("amount").value} ETH`, ["signing", "mining", "delivering"], async (progress) => {
    const [gwei, { switchChain, deposit }] = [number("amount"), rollup];
    await switchChain();
    requireCredit(await deposit(gwei, progress));
  });

$("withdraw").onclick = () =>
  run(
    `Withdraw ${$("amount").value} ETH`,
    ["signing", "submitting", "confirming"],
    async (progress) => {
      const { account } = rollup;
      const { result } = await call("Withdraw", { to: account, gwei: number("amount") }, progress);
      progress("confirming");
      for (const end = Date.now() + CONFIRM_MILLIS; result && Date.now() < end; await pause()) {
        const path = `v0/claims?to=${account}&from=${result.match(/\d+/)}`;
        if ((await read(path).catch(() => null))?.claims.length) return;
      }
      throw new Error("it has run; its claim will be listed once L1 confirms it");
    },
  );

for (const side of ["Buy", "Sell"]) {
  $(side.toLowerCase()).onclick = () =>
    run(
      `${side} ${$("quantity").value} gold at ${$("price").value} ETH`,
      ["signing", "submitting"],
      async (progress) => {
        const [quantity, price] = [number("quantity", 0), number("price")];
        if (price > MAX_PRICE) throw new Error(`the price must be at most ${ether(MAX_PRICE)} ETH`);
        await call("Place", { side: side.toUpperCase(), quantity, price }, progress);
      },
    );
}

/** @param {Client} client */
async function showOrders({ rows, account }) {
  /** @type {Record<string, Map<bigint, bigint>>} */
  const levels = { BUY: new Map(), SELL: new Map() };
  const own = [];

  for await (const { key, value } of rows("orders", height)) {
    const { side, price, rank } = key;
    levels[side].set(price, (levels[side].get(price) ?? 0n) + value.quantity);
    // Prices ascend, so the worst bid is the first, and the worst ask the last.
    if (levels[side].size > ROWS) {
      levels[side].delete(side === "BUY" ? levels.BUY.keys().next().value : price);
    }
    if (value.owner !== account) continue;
    const text = `${side.toLowerCase()} ${format(value.quantity)} at ${ether(price)}`;
    const action = () =>
      run(`Cancel ${text}`, ["signing", "submitting"], (progress) =>
        call("Cancel", { order: key }, progress),
      );
    own.push(row([text, button("Cancel", `order-${side}-${rank}`, action)]));
  }
  const best = ["BUY", "SELL"]
    .flatMap((name) => [...levels[name]].map(([price, gold]) => ({ name, price, gold })))
    .reverse();
  const most = Math.max(...best.map(({ gold }) => Number(gold)));
  const book = best.map(({ name, price, gold }) => {
    const level = row([name.toLowerCase(), ether(price), format(gold)], { className: name });
    level.style.setProperty("--depth", `${(100 * Number(gold)) / most}%`);
    return level;
  });
  show("book", book);
  show("orders", own);
}

/** @param {Client} client */
async function showBalances({ get, account }) {
  if (!account) return;
  const [cash, gold] = [await get("cash", account, height), await get("gold", account, height)];

  $("cash").textContent = ether(cash.value ?? 0n);
  $("gold").textContent = format(gold.value ?? 0n);
  $("proven").textContent = `✓ Proof verified at block ${format(gold.height)}`;
}

/** @param {Client} client */
async function showClaims({ claims, claim, switchChain, account }) {
  if (!account) return;
  const rows = [];
  for await (const each of claims()) {
    const amount = `${ether(each.gwei)} ETH`;
    const action = () =>
      run(`Claim ${amount}`, ["signing", "mining"], (progress) =>
        switchChain().then(() => claim(each, progress)),
      );
    const text = `${amount} ${each.refundOf === null ? "withdrawn" : "refunded"}`;
    rows.push(row([text, button("Claim", `claim-${each.index}`, action)]));
    if (rows.length === ROWS) break;
  }
  show("claims", rows);
}

/** @param {string} path */
async function read(path) {
  const response = await fetch(path, { signal: AbortSignal.timeout(READ_MILLIS) });
  if (!response.ok) throw new Error(`the node has answered with status ${response.status}`);
  return response.json();
}

/**
 * The node serves this code, so the page trusts it anyway. If you host the page elsewhere, write
 * the genesis hash, the bridge and the chain id here, and list several nodes.
 * @param {Provider} [wallet]
 */
async function open(wallet) {
  const info = await read("v0/info");
  chainId = Number(info.l1_chain_id);
  const l1 = { bridge: info.bridge, chainId, url: info.l1_url };
  const nodes = [new URL(".", location.href).href];
  return connect({ nodes, genesisHash: info.genesis_hash, l1, wallet });
}

/** Uses a wallet. Another account starts with a fresh page, which connects by itself. @param {FoundWallet} wallet */
async function use({ id, provider }) {
  rollup = await open(provider);
  localStorage.setItem("wallet", id);
  /** @param {string} chain */
  const onChain = (chain) => ($("switch").hidden = Number(chain) === chainId);
  provider.on?.("chainChanged", onChain);
  provider.on?.("accountsChanged", ([account]) => {
    if (account?.toLowerCase() !== rollup.account) location.reload();
  });
  $("account").textContent = `${rollup.account}`;
  $("connect").hidden = true;
  show("wallets", []);
  document.querySelectorAll("fieldset").forEach((fields) => (fields.disabled = false));
  resume();
  onChain(await provider.request({ method: "eth_chainId" }));
}

/** @param {FoundWallet | undefined} wallet */
const choose = (wallet) =>
  track("Connect wallet", ["connecting"], async () => {
    if (!wallet) throw new Error("no wallet found; install one, such as MetaMask");
    await use(wallet);
  });

$("connect").onclick = async () => {
  const all = await findWallets();
  if (all.length < 2) return choose(all[0]);
  show(
    "wallets",
    all.map((it) => element("button", [it.name], { onclick: () => choose(it) })),
  );
};

$("switch").onclick = () => track("Switch network", ["connecting"], rollup.switchChain);

/** Connects without a prompt, if the last wallet still allows that. */
async function reconnect() {
  const last = (await findWallets()).find(({ id }) => id === localStorage.getItem("wallet"));
  if (last && (await last.provider.request({ method: "eth_accounts" })).length) await use(last);
}

/** @type {Map<unknown, string>} */
const problems = new Map();

/** Runs a task, and shows its failure until it succeeds. @param {(client: Client) => Promise<unknown>} task */
async function report(task) {
  await task(rollup).then(
    () => problems.delete(task),
    (error) => problems.set(task, error.message),
  );
  $("problem").textContent = [...new Set(problems.values())].join("; ");
}

const start = async () => (rollup = await open());
$("problem").textContent = "";
for (await report(start); problems.has(start); await report(start)) await pause();
$("connect").disabled = false;
reconnect().catch(console.warn);
// Each view has its own loop, so that a slow one does not delay the others.
[showOrders, showBalances, showClaims].forEach(async (view) => {
  for (; ; await pause()) await report(view);
});

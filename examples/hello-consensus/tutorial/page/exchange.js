// hotshot.js is written by the program's commands `dev` and `bundle`.
import { connect } from "./hotshot.js";

const FEE = 1n;
const ROWS = 6; // of claims, and of each side of the book
const STEPS = {
  connecting: "Allow in the wallet",
  signing: "Sign in the wallet",
  mining: "Mined on L1",
  delivering: "Delivered to the rollup",
  submitting: "Final on the rollup",
  confirming: "Confirmed on L1",
};

const $ = (id) => document.getElementById(id);
const format = (number) => number.toLocaleString("en");
const pause = () => new Promise((resolve) => setTimeout(resolve, 1500));

let rollup;
let height = 0n; // of the user's last call, so that no read is older

/** Strings become text nodes, so nothing from a user or a node is ever parsed as HTML. */
function element(tag, children = [], properties = {}) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children);
  return node;
}

const row = (cells, properties) =>
  element(
    "tr",
    cells.map((cell) => element("td", [cell])),
    properties,
  );

/** Leaves equal rows alone, so that a button keeps its focus. */
function show(id, rows) {
  const old = $(id).children;
  if (old.length !== rows.length || rows.some((each, i) => !each.isEqualNode(old[i]))) {
    $(id).replaceChildren(...rows);
  }
}

const running = new Set();

/** A button that is disabled while its action runs. */
function button(label, id, action) {
  async function onclick({ target }) {
    running.add(id);
    target.disabled = true;
    await action();
    running.delete(id);
  }
  return element("button", [label], { id, onclick, disabled: running.has(id) });
}

/** Runs an action, and shows its steps and its failure. */
async function track(title, steps, action) {
  const items = steps.map((step) => element("li", [STEPS[step]]));
  const entry = element("li", [element("span", [title]), element("ol", items)]);
  $("activity").prepend(entry);
  let current = 0;
  const mark = (state) =>
    items
      .slice(0, current + 1)
      .forEach((item, i) => (item.className = i < current ? "done" : state));
  try {
    await action((step) => {
      current = steps.indexOf(step);
      mark("current");
    });
    mark("done");
  } catch (error) {
    mark("failed");
    const doubt = error.inDoubt ? ". It may still take effect; do not sign it again." : "";
    entry.append(element("p", [error.message + doubt], { role: "alert" }));
    if (!error.request) return;
    const onclick = () => {
      entry.remove();
      track(title, ["submitting"], (progress) => {
        progress("submitting");
        return rollup.submit(error.request);
      });
    };
    entry.append(element("button", ["Retry"], { onclick }));
  }
}

async function call(name, fields, progress) {
  const outcome = await rollup.call(name, { fee: FEE, ...fields }, progress);
  height = outcome.height;
  return outcome;
}

function amount({ name, value }) {
  if (!/^[1-9]\d*$/.test(value.trim())) throw new Error(`${name} must be a whole number above 0`);
  return BigInt(value);
}

$("funds").onsubmit = (event) => {
  event.preventDefault();
  const { gwei } = event.target.elements;
  const title = `${event.submitter.value} ${gwei.value} gwei`;
  if (event.submitter.value === "Deposit") {
    const steps = ["signing", "mining", "delivering"];
    return track(title, steps, (progress) => rollup.deposit(amount(gwei), progress));
  }
  track(title, ["signing", "submitting", "confirming"], async (progress) => {
    const { account } = rollup;
    const { result } = await call("Withdraw", { to: account, gwei: amount(gwei) }, progress);
    if (result === undefined) return; // The index is lost, but the claim will be listed.
    progress("confirming");
    const path = `v0/claims?to=${account}&from=${result.match(/\d+/)}`;
    while (!(await read(path).catch(() => null))?.claims.length) await pause();
  });
};

$("trade").onsubmit = (event) => {
  event.preventDefault();
  const { quantity, price } = event.target.elements;
  const side = event.submitter.value.toUpperCase();
  const title = `${event.submitter.value} ${quantity.value} gold at ${price.value}`;
  track(title, ["signing", "submitting"], (progress) =>
    call("Place", { side, quantity: amount(quantity), price: amount(price) }, progress),
  );
};

async function showOrders({ rows, account }) {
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
    const text = `${side.toLowerCase()} ${format(value.quantity)} at ${format(price)}`;
    const cancel = (progress) => call("Cancel", { order: key }, progress);
    const action = () => track(`Cancel ${text}`, ["signing", "submitting"], cancel);
    own.push(row([text, button("Cancel", `order-${side}-${rank}`, action)]));
  }
  const side = (name) => [...levels[name]].map(([price, gold]) => ({ name, price, gold }));
  const best = [...side("BUY"), ...side("SELL")].reverse();
  const most = Math.max(...best.map(({ gold }) => Number(gold)));
  const book = best.map(({ name, price, gold }) => {
    const level = row([name.toLowerCase(), format(price), format(gold)], { className: name });
    level.style.setProperty("--depth", `${(100 * Number(gold)) / most}%`);
    return level;
  });
  show("book", book);
  show("orders", own);
}

async function showBalances({ get, account }) {
  if (!account) return;
  for (const asset of ["cash", "gold"]) {
    const proven = await get(asset, account, height);
    $(asset).textContent = format(proven.value ?? 0n);
    $("proven").textContent = `✓ Proof verified at block ${format(proven.height)}`;
  }
}

async function showClaims({ claims, claim, account }) {
  if (!account) return;
  const rows = [];
  for await (const each of claims()) {
    const gwei = `${format(each.gwei)} gwei`;
    const action = () => track(`Claim ${gwei}`, ["signing", "mining"], (step) => claim(each, step));
    const text = `${gwei} ${each.refundOf === null ? "withdrawn" : "refunded"}`;
    rows.push(row([text, button("Claim", `claim-${each.index}`, action)]));
    if (rows.length === ROWS) break;
  }
  show("claims", rows);
}

async function read(path) {
  const response = await fetch(path);
  if (!response.ok) throw new Error(`the node has answered with status ${response.status}`);
  return response.json();
}

// The node serves this code, so the page trusts it anyway. If you host the page elsewhere, write
// the genesis hash, the bridge and the chain id here, and list several nodes.
async function open(wallet) {
  const info = await read("v0/info");
  const l1 = { bridge: info.bridge, chainId: info.l1_chain_id };
  const nodes = [new URL(".", location).href];
  return connect({ nodes, genesisHash: info.genesis_hash, l1, wallet });
}

$("connect").onclick = () =>
  track("Connect wallet", ["connecting"], async (progress) => {
    if (!window.ethereum) throw new Error("no wallet found; install one, such as MetaMask");
    progress("connecting");
    rollup = await open(window.ethereum);
    window.ethereum.on("accountsChanged", ([account]) => {
      if (account?.toLowerCase() !== rollup.account) location.reload();
    });
    $("account").textContent = rollup.account;
    $("connect").hidden = true;
    document.querySelectorAll("fieldset").forEach((fields) => (fields.disabled = false));
  });

const problems = new Map();

/** Runs a task, and shows its failure until it succeeds. */
async function report(task) {
  await task(rollup).then(
    () => problems.delete(task),
    (error) => problems.set(task, error.message),
  );
  $("problem").textContent = [...new Set(problems.values())].join("; ");
}

const start = async () => (rollup = await open());
$("problem").textContent = "";
for (await report(start); !rollup; await report(start)) await pause();
$("connect").disabled = false;
// Each view has its own loop, so that a slow one does not delay the others.
[showOrders, showBalances, showClaims].forEach(async (view) => {
  for (; ; await pause()) await report(view);
});

// Uses the exchange's page in Chromium, from a deposit to its claim, and saves screenshots.
// Arguments: Chromium's path, and the first port of the exchange's `dev`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { Wallet } from "ethers";
import { chromium } from "playwright-core";
import { createPublicClient, http, parseEther, toHex } from "viem";
import { mnemonicToAccount } from "viem/accounts";
import { connect, encodeRequest, privateKeyToAccount, typedData } from "./hotshot.js";
import { MetaMask } from "./metamask.js";

/** Every wait ends with its condition. This only ends a test that has failed. */
const TIMEOUT = 240_000;
const [executablePath, port] = process.argv.slice(2);
const [url, ...nodes] = [0, 1, 2, 3, 4].map((i) => `http://127.0.0.1:${Number(port) + i}`);
const anvil = createPublicClient({ transport: http(url, { timeout: TIMEOUT, retryCount: 0 }) });
const account = (addressIndex) => mnemonicToAccount(`${"test ".repeat(11)}junk`, { addressIndex });
const [owner, user] = [account(1), account(5)];
const info = await (await fetch(`${nodes[0]}/v0/info`)).json();
const genesisHash = info.genesis_hash;
const l1 = { bridge: info.bridge, chainId: info.l1_chain_id, url };

// The owner of the gold fills the book. Its first URL is no node, so it has to fail over.
const bank = await connect({
  nodes: [url, nodes[1], nodes[2]],
  genesisHash,
  l1,
  wallet: owner,
  timeout: TIMEOUT,
});
const deposits = await Promise.all([bank.deposit(20_000n), bank.deposit(5n, undefined, "0x01")]);
assert.deepEqual(
  deposits.map((it) => it.refunded),
  [false, true],
);
const secret = toHex(owner.getHdKey().privateKey);
const { ethereum: vector, ...vectors } = JSON.parse(readFileSync("wallet-vectors.json"));
const signers = {
  viem: (key, data) => privateKeyToAccount(key).signTypedData(data),
  ethers: (key, { domain, types, message }) =>
    new Wallet(key).signTypedData(domain, types, message),
  cast(key, data) {
    const words = ["wallet", "sign", "--private-key", key, "--data", JSON.stringify(data)];
    return `${execFileSync("../node_modules/.bin/cast", words)}`.trim();
  },
};
for (const [i, [name, sign]] of Object.entries(signers).entries()) {
  const known = typedData(vectors.genesisHash, vector.typedData.message);
  assert.equal(await sign(vector.secret, known), vector.signature, name);
  const Place = {
    fee: "1",
    side: "SELL",
    quantity: `${8 + 3 * i}`,
    price: `${500 + 10 * i}000000`,
  };
  const [sequence, expiry] = [2n ** 64n - 1n, BigInt(Date.now() + 1_800_000)];
  const message = { account: owner.address, call: JSON.stringify({ Place }), sequence, expiry };
  const request = encodeRequest(message, await sign(secret, typedData(genesisHash, message)));
  const { height } = await bank.submit(request);
  assert.equal((await bank.submit(request)).height, height, "a request runs once");
  console.log(`a signature from ${name} is accepted at height ${height}`);
}
await bank.call("Place", { fee: 1n, side: "BUY", quantity: 12n, price: 470_000_000n });

const args = ["--disable-gpu", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];
const browser = await chromium.launch({ executablePath, args, timeout: TIMEOUT });
const page = await browser.newPage({ viewport: { width: 1040, height: 600 } });
page.setDefaultTimeout(TIMEOUT);

const faults = [];
page.on("pageerror", (error) => faults.push(error));
await page.route(
  (target) => target.origin !== nodes[0],
  (route) => (faults.push(route.request().url()), route.abort()),
);
// The node's policy blocks most such requests before they are made.
await page.exposeFunction("blocked", (target) => faults.push(target));
await page.addInitScript(() =>
  addEventListener("securitypolicyviolation", (event) => window.blocked(event.blockedURI)),
);

const wallet = new MetaMask(page, user);
const entries = page.locator("#activity > li");
const press = (name) => page.getByRole("button", { name, exact: true }).click();

/** Returns the error that the latest action ends with. */
async function outcome(entry = entries.first()) {
  await entry.locator(".done:last-child, .failed").waitFor();
  return (await entry.getByRole("alert").allTextContents()).join();
}

async function attempt(name, fields = {}) {
  for (const [field, text] of Object.entries(fields)) await page.fill(`#${field}`, text);
  await press(name);
  return outcome();
}

const succeed = async (name, fields) => assert.equal(await attempt(name, fields), "", name);
const screenshot = (name) => page.screenshot({ path: `screenshots/${name}.png`, fullPage: true });

function shows(id, text) {
  console.log(`waiting for #${id} to show "${text}"`);
  const isShown = ([id, text]) =>
    document.getElementById(id).innerText.replace(/\s+/g, " ").trim() === text;
  return page.waitForFunction(isShown, [id, text], { polling: 200 });
}

try {
  await page.goto(nodes[0]);
  await shows("book", "sell 0.52 14 sell 0.51 11 sell 0.5 8 buy 0.47 12");
  assert.match(await attempt("Connect wallet"), /no wallet found/);
  await wallet.install();
  await page.reload();
  await press("Connect wallet");
  await succeed("MetaMask");
  await shows("cash", "0");

  await page.fill("#amount", "1");
  await page.press("#amount", "Enter");
  assert.equal(await entries.count(), 1, "Enter starts nothing");
  const order = { quantity: "3", price: "0.5" };
  assert.equal(await attempt("Buy", order), "too little cash for the fee");
  wallet.scripted = { eth_signTypedData_v4: { error: { code: 4001, message: "denied" } } };
  assert.equal(await attempt("Deposit"), "rejected in the wallet");
  const markup = "<b>bold</b>";
  wallet.scripted = { eth_signTypedData_v4: { error: { code: 4100, message: markup } } };
  assert.equal(await attempt("Deposit"), markup);
  wallet.scripted = {};
  for (const amount of [markup, "1,5", "0.0000000001", "0"])
    assert.match(await attempt("Deposit", { amount }), /such as 0.5/);
  assert.match(await attempt("Deposit", { amount: "20000" }), /too little ether/);
  assert.equal(await page.locator("b").count(), 0);
  await screenshot("errors");

  // One deposit lives through a reload, a speed-up and a switch of network.
  await anvil.request({ method: "evm_setIntervalMining", params: [0] });
  await page.fill("#amount", "10");
  const earlier = await entries.count();
  await page.dblclick("#deposit");
  assert.equal(await entries.count(), earlier + 1, "a double click starts one deposit");
  const mining = entries.locator(".current", { hasText: "Mined on L1" });
  await mining.waitFor();
  await page.reload();
  await mining.waitFor();
  await wallet.speedUp();
  await wallet.switchChain("0x1");
  await anvil.request({ method: "evm_setIntervalMining", params: [1] });
  const [began, requests] = [Date.now(), wallet.requests];
  await shows("cash", "10");
  assert.ok(
    wallet.requests - requests < 20 + (Date.now() - began) / 200,
    "the wallet is not flooded",
  );
  await screenshot("other-network");
  await succeed("Switch network");
  assert.equal(await outcome(entries.last()), "");
  assert.equal(wallet.transactions.length, 2);

  await succeed("Buy", order);
  await succeed("Buy", { quantity: "4", price: "0.49" });
  await succeed("Withdraw", { amount: "2.5" });
  await shows("gold", "3");
  await shows("cash", "4.039999997");
  await shows("orders", "buy 4 at 0.49 Cancel");
  await shows("claims", "2.5 ETH withdrawn Claim");
  await screenshot("exchange-page");
  assert.equal(
    await attempt("Withdraw", { amount: "5" }),
    "too little cash: has 4.039999996 ETH, needs 5 ETH",
  );

  const before = await anvil.getBalance(user);
  await succeed("Claim");
  const { gasUsed, effectiveGasPrice } = await anvil.getTransactionReceipt({
    hash: wallet.transactions.at(-1).hash,
  });
  assert.equal(
    await anvil.getBalance(user),
    before + parseEther("2.5") - gasUsed * effectiveGasPrice,
  );
  await page.route("**/v0/requests", (route) => route.fulfill({ status: 400, json: {} }), {
    times: 1,
  });
  assert.match(await attempt("Cancel"), /do not sign it again/);
  wallet.scripted = { eth_signTypedData_v4: { error: { code: 4001, message: "denied" } } };
  await succeed("Retry");
  await shows("cash", "5.999999996");
  await shows("book", "sell 0.52 14 sell 0.51 11 sell 0.5 5 buy 0.47 12");
  for (const id of ["orders", "claims", "problem"]) await shows(id, "");
  await wallet.switchAccount(owner);
  await shows("account", bank.account);
  await shows("claims", "0.000000005 ETH refunded Claim");
  assert.deepEqual(faults, []);
  await page.setViewportSize({ width: 390, height: 700 });
  await page.emulateMedia({ colorScheme: "dark" });
} catch (error) {
  console.log(faults, await page.innerText("body"));
  throw error;
} finally {
  await screenshot("last");
  await browser.close();
}

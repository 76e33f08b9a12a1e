// Uses the exchange's page in Chromium, from a deposit to its claim, and saves screenshots.
// Arguments: Chromium's path, and the first port of the exchange's `dev`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { Wallet } from "ethers";
import { chromium } from "playwright-core";
import { createPublicClient, getTypesForEIP712Domain, http, serializeTypedData, toHex } from "viem";
import { mnemonicToAccount } from "viem/accounts";
import { connect, encodeRequest, privateKeyToAccount, typedData } from "./hotshot.js";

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
  nodes: [url, nodes[1]],
  genesisHash,
  l1,
  wallet: owner,
  timeout: TIMEOUT,
});
await bank.deposit(20_000n);
const secret = toHex(owner.getHdKey().privateKey);
const { ethereum: vector, ...vectors } = JSON.parse(readFileSync("wallet-vectors.json"));
const signers = {
  viem: (key, data) => privateKeyToAccount(key).signTypedData(data),
  ethers: (key, { domain, types, message }) =>
    new Wallet(key).signTypedData(domain, types, message),
  cast(key, data) {
    const types = { EIP712Domain: getTypesForEIP712Domain(data), ...data.types };
    const json = serializeTypedData({ ...data, types });
    const words = ["wallet", "sign", "--private-key", key, "--data", json];
    return `${execFileSync("../node_modules/.bin/cast", words)}`.trim();
  },
};
for (const [i, [name, sign]] of Object.entries(signers).entries()) {
  const known = typedData(vectors.genesisHash, vector.typedData.message);
  assert.equal(await sign(vector.secret, known), vector.signature, name);
  const Place = { fee: "1", side: "SELL", quantity: `${8 + 3 * i}`, price: `${500 + 10 * i}` };
  const [sequence, expiry] = [2n ** 64n - 1n, BigInt(Date.now() + 1_800_000)];
  const message = { account: owner.address, call: JSON.stringify({ Place }), sequence, expiry };
  const request = encodeRequest(message, await sign(secret, typedData(genesisHash, message)));
  const { height } = await bank.submit(request);
  assert.equal((await bank.submit(request)).height, height, "a request runs once");
  console.log(`a signature from ${name} is accepted at height ${height}`);
}
await bank.call("Place", { fee: 1n, side: "BUY", quantity: 12n, price: 470n });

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
  addEventListener("securitypolicyviolation", (event) => blocked(event.blockedURI)),
);

// Like an extension, the wallet works outside the page. It has anvil sign for the user.
let scripted = {};
let lastTransaction;
await page.exposeFunction("askWallet", async (call) => {
  if (call.method in scripted) return scripted[call.method];
  if (call.method === "eth_requestAccounts") return { result: [user.address] };
  const result = await anvil.request(call);
  if (call.method === "eth_sendTransaction") lastTransaction = result;
  return { result };
});

async function connectWallet() {
  await page.evaluate(() => {
    const request = (call) =>
      askWallet(call).then(({ result, error }) => (error ? Promise.reject(error) : result));
    window.ethereum = { request, on: (event, listener) => (window[event] = listener) };
  });
  await succeed("Connect wallet");
}

/** Fills in the fields, presses the button, and returns the error that the action ends with. */
async function attempt(name, fields = {}) {
  for (const [field, text] of Object.entries(fields)) await page.fill(`[name=${field}]`, text);
  await page.getByRole("button", { name, exact: true }).click();
  const entry = page.locator("#activity > li").first();
  await entry.locator(".done:last-child, .failed").waitFor();
  return (await entry.getByRole("alert").allTextContents()).join();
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
  await shows("book", "sell 520 14 sell 510 11 sell 500 8 buy 470 12");
  assert.match(await attempt("Connect wallet"), /no wallet found/);
  await connectWallet();
  await shows("cash", "0");

  const order = { quantity: "3", price: "500" };
  assert.match(await attempt("Buy", order), /fee/);
  scripted = { eth_chainId: { result: "0x1" } };
  assert.match(await attempt("Deposit", { gwei: "5" }), /on chain 1; switch it to chain 31337/);
  scripted = { eth_signTypedData_v4: { error: { code: 4001, message: "denied" } } };
  assert.match(await attempt("Retry"), /fee/, "a retry needs no new signature");
  assert.equal(await attempt("Buy", order), "rejected in the wallet");
  const markup = "<b>bold</b>";
  scripted = { eth_signTypedData_v4: { error: { code: 4100, message: markup } } };
  assert.ok((await attempt("Buy", order)).includes(markup));
  assert.match(await attempt("Deposit", { gwei: markup }), /whole number/);
  assert.equal(await page.locator("b").count(), 0);
  await screenshot("errors");

  scripted = {};
  await Promise.all([
    page.waitForEvent("load"),
    page.evaluate(() => void setTimeout(accountsChanged, 0, [])),
  ]);
  await connectWallet();
  await succeed("Deposit", { gwei: "10000" });
  await shows("cash", "10,000");
  await succeed("Buy", order);
  await succeed("Buy", { quantity: "4", price: "490" });
  await succeed("Withdraw", { gwei: "2500" });
  await shows("gold", "3");
  await shows("cash", "4,037");
  await shows("orders", "buy 4 at 490 Cancel");
  await shows("claims", "2,500 gwei withdrawn Claim");
  await screenshot("exchange-page");

  const before = await anvil.getBalance(user);
  await succeed("Claim");
  const { gasUsed, effectiveGasPrice } = await anvil.getTransactionReceipt({
    hash: lastTransaction,
  });
  assert.equal(
    await anvil.getBalance(user),
    before + 2500n * 10n ** 9n - gasUsed * effectiveGasPrice,
  );
  await succeed("Cancel");
  await shows("cash", "5,996");
  await shows("book", "sell 520 14 sell 510 11 sell 500 5 buy 470 12");
  for (const id of ["orders", "claims", "problem"]) await shows(id, "");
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

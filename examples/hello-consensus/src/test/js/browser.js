// Uses the exchange's page in Chromium, from a deposit to its claim, and saves screenshots.
// Arguments: Chromium's path, and the first port of the exchange's `dev`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { Wallet } from "ethers";
import { createPublicClient, http, parseEther, toHex } from "viem";
import { connect, encodeRequest, privateKeyToAccount, typedData } from "./hotshot.js";
import { TIMEOUT, Visitor, account, launch } from "./visitor.js";

const [executablePath, port] = process.argv.slice(2);
const [url, ...nodes] = [0, 1, 2, 3, 4].map((i) => `http://127.0.0.1:${Number(port) + i}`);
const anvil = createPublicClient({ transport: http(url, { timeout: TIMEOUT, retryCount: 0 }) });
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

await using browser = await launch(executablePath);
const visitor = await Visitor.create(browser, nodes[0], user);
const { page, wallet, entries, attempt, succeed, screenshot } = visitor;
const shows = (id, text) => visitor.shows(id, text);

await visitor.run("tutorial", async () => {
  await page.goto(nodes[0]);
  await shows("book", "sell 0.52 14 sell 0.51 11 sell 0.5 8 buy 0.47 12");
  assert.match(await attempt("Connect wallet"), /No wallet found/);
  await visitor.connect(nodes[0]);
  await shows("cash", "0");

  await page.fill("#amount", "1");
  await page.press("#amount", "Enter");
  assert.equal(await entries.count(), 1, "Enter starts nothing");
  const order = { quantity: "3", price: "0.5" };
  assert.equal(await attempt("Buy", order), "Too little cash for the fee.");
  wallet.scripted = { eth_signTypedData_v4: { error: { code: 4001, message: "denied" } } };
  assert.equal(await attempt("Deposit"), "Rejected in the wallet.");
  const markup = "<b>bold</b>";
  wallet.scripted = { eth_signTypedData_v4: { error: { code: 4100, message: markup } } };
  assert.equal(await attempt("Deposit"), `${markup}.`);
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
  assert.equal(await visitor.outcome(entries.last()), "");
  assert.equal(wallet.transactions.length, 2);

  await succeed("Buy", order);
  await succeed("Buy", { quantity: "4", price: "0.49" });
  await succeed("Withdraw", { amount: "2.5" });
  await shows("gold", "3");
  await shows("cash", "4.039999997");
  await shows("cash-reserved", "and 1.96 in orders");
  await shows("orders", "buy 4 at 0.49 Cancel");
  await shows("claims", "2.5 ETH withdrawn Claim");
  await screenshot("exchange-page");
  await visitor.screenshotOnPhone("phone");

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
  const prompts = wallet.prompts;
  await succeed("Cancel");
  assert.equal(wallet.prompts, prompts + 1, "a call in doubt is sent again, and not signed again");
  await shows("cash", "5.999999996");
  await shows("book", "sell 0.52 14 sell 0.51 11 sell 0.5 5 buy 0.47 12");
  for (const id of ["orders", "claims", "problem", "notice"]) await shows(id, "");
  await wallet.switchAccount(owner);
  await shows("account", bank.account);
  await shows("claims", "0.000000005 ETH refunded Claim");
});

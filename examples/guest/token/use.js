// node use.js MACHINE_VERSION PORT BROWSER: makes calls and checks the page. Version 2 continues from version 1.
import assert from "node:assert/strict";
import { argv } from "node:process";
import { connect, parseUnits, privateKeyToAccount } from "@hotshot4j/client";
import { chromium } from "playwright-core";

const [version, port, executablePath] = argv.slice(2);
const node = `http://127.0.0.1:${Number(port) + 1}`;
const info = await (await globalThis.fetch(`${node}/v0/info`)).json();
assert.equal(String(info.machine_version), version);
const l1 = {
  bridge: info.bridge,
  chainId: 31337,
  url: `http://127.0.0.1:${port}`,
  timeout: 120_000,
};
const user = (key) =>
  connect({ nodes: [node], genesisHash: info.genesis_hash, l1, wallet: privateKeyToAccount(key) });
// Two of anvil's public test keys. "dev" deposits 100 ether for each.
const alice = await user("0x5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a");
const bob = await user("0x59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d");
const [owner, to] = [alice.account, bob.account];
const tokens = (text) => parseUnits(text, 18);
const spend = (text) => bob.call("TransferFrom", { owner, to, amount: tokens(text) });
const allowance = async (owner, spender) =>
  (await alice.get("allowances2", { owner, spender })).value;
const unlimited = 2n ** 256n - 1n;
const history = ["Approve 30 done", "Transfer 10.000000000000000001 done"];

async function checkPage(lists) {
  const browser = await chromium.launch({ executablePath });
  try {
    const page = await browser.newPage();
    await page.goto(`${node}/?account=${owner}`);
    const status = await page.locator("#status:not(:empty)").textContent({ timeout: 90_000 });
    await page.screenshot({ path: `version${version}.png` });
    assert.equal(status, owner);
    for (const [id, lines] of Object.entries(lists))
      assert.deepEqual(await page.locator(`#${id} li`).allTextContents(), lines);
  } finally {
    await browser.close();
  }
}

if (version === "1") {
  const amount = tokens("10") + 1n;
  const { result, events } = await alice.call("Transfer", { to, amount });
  assert.deepEqual(result, { balance: tokens("100") - amount });
  assert.deepEqual(
    events.map(({ type, value }) => [type, value]),
    [["Moved", { owner, to, amount }]],
  );
  await alice.call("Approve", { to, amount: tokens("30") });
  await bob.call("Approve", { to: owner, amount: unlimited });
  await spend("10");
  await assert.rejects(spend("21"), { code: "refused" });
  await assert.rejects(bob.call("Transfer", { to: owner, amount: tokens("121") }), {
    code: "threw",
  });
  // Unlike "call", these two leave the account to the machine's check.
  const lost = await bob.sign(
    JSON.stringify({ Transfer: { to: info.bridge.toLowerCase(), amount: "1" } }),
  );
  await assert.rejects(bob.submit(lost), { code: "not_admitted" });
  await checkPage({ balance: ["79.999999999999999999"], history, allowances: [`${to} 20`] });
} else {
  assert.deepEqual(await allowance(owner, to), { amount: tokens("20"), expires: null });
  assert.deepEqual(await allowance(to, owner), { amount: unlimited, expires: null });
  assert.deepEqual((await alice.scan("allowances")).rows, []);
  await spend("5");
  const expires = new Date("2100-01-31T12:00:00.123Z");
  await alice.call("ApproveUntil", { to, amount: tokens("7"), expires });
  await spend("1");
  assert.deepEqual(await allowance(owner, to), { amount: tokens("6"), expires });
  await bob.call("ApproveUntil", { to: owner, amount: 1n, expires: new Date("2001-01-01") });
  await assert.rejects(alice.simulate("TransferFrom", { owner: to, to: owner, amount: 1n }), {
    code: "refused",
  });
  const { index, refunded } = await alice.deposit(2_000_000_000n);
  assert.deepEqual({ index, refunded }, { index: 3n, refunded: false }); // after the three of the first start
  await checkPage({
    balance: ["75.999999999999999999"],
    history: ["ApproveUntil 7 done", ...history],
    allowances: [`${to} 6`],
  });
}

// The checks before ether is sent, and the lists of withdrawals.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { concat, toFunctionSelector } from "viem";
import { calldata, decodeClaim } from "./abi.js";
import { uint } from "./bytes.js";
import { privateKeyToAccount } from "./hotshot.js";
import { sleep } from "./time.js";
import {
  ACCOUNT,
  BRIDGE,
  NEVER,
  STRANGER,
  World,
  claimOf,
  fails,
  nodeError,
  rejects,
} from "./world.js";

const vectors = JSON.parse(readFileSync("wallet-vectors.json"));
const TOKEN = `0x${"70".repeat(20)}`;

test("deposits and claims have the calldata of the vectors", async (t) => {
  const [l1, sent] = [new World(t), []];
  l1.faults = {
    eth_estimateGas: () => "0x1",
    eth_sendTransaction: ({ data, value }) => (sent.push([data, BigInt(value)]), rejects()),
  };
  const { deposit, claim } = await l1.connect();
  const rejected = { code: "rejected", inDoubt: false };
  await assert.rejects(deposit(2n, undefined, vectors.deposit.data, { raw: true }), rejected);
  await assert.rejects(claim(decodeClaim(vectors.claim.encoded)), rejected);
  assert.deepEqual(sent, [
    [vectors.deposit.calldata, 2_000_000_000n],
    [vectors.claim.calldata, 0n],
  ]);
});

test("a deposit reports each step once", async (t) => {
  const [l1, steps] = [new World(t), []];
  const { deposit } = await l1.connect();
  const { outcome } = await l1.start(deposit(1n, (...step) => steps.push(step.join(" ").trim())));
  const hash = l1.mine();
  await outcome;
  assert.deepEqual(steps, ["signing", `mining ${hash}`, `delivering ${hash}`]);
});

const other = privateKeyToAccount(uint(2, 32));
const noQuorum = () =>
  Response.json({ code: "unavailable", message: "no quorum" }, { status: 503 });
const info = (changes) => () => Response.json({ bridge: BRIDGE, rules: 3, ...changes });

for (const [name, code, part, changes] of [
  ["on another chain", "wrong_chain", "faults", { eth_chainId: () => "0x2" }],
  [
    "if the wallet cannot sign",
    "cannot_sign",
    "faults",
    { eth_signTypedData_v4: (_, json) => other.signTypedData(JSON.parse(json)) },
  ],
  ["to an address without code", "wrong_bridge", "faults", { eth_getCode: () => "0x" }],
  ["to another rollup's bridge", "wrong_bridge", "views", { genesis: uint(1, 32) }],
  ["before the bridge has opened", "bridge_closed", "views", { isOpen: false }],
  ["while a message is overdue", "bridge_closed", "views", { overdue: true }],
  ["while nothing settles", "bridge_closed", "views", { lagOverEscapeHatchThreshold: true }],
  ["while the rollup decides no blocks", "halted", "routes", { state: noQuorum }],
  [
    "if the node follows another bridge",
    "invalid_response",
    "routes",
    { info: info({ bridge: TOKEN }) },
  ],
  ["under state rules 2", "invalid_response", "routes", { info: info({ rules: 2 }) }],
]) {
  test(`no ether is sent ${name}`, async (t) => {
    const l1 = new World(t);
    const { deposit } = await l1.connect();
    Object.assign(l1[part], changes);
    await assert.rejects(deposit(1n), { code, inDoubt: false });
    assert.deepEqual(l1.sent, []);
  });
}

test("no ether is sent if the rollup halts while the user signs, or for raw data", async (t) => {
  const l1 = new World(t);
  l1.faults.eth_signTypedData_v4 = async (...params) => {
    await sleep(60_000);
    l1.routes.state = (query) => (
      assert.equal(query.get("consistency"), "linearizable"),
      noQuorum()
    );
    return l1.eth_signTypedData_v4(...params);
  };
  const { deposit } = await l1.connect();
  await assert.rejects(deposit(1n), { code: "halted", message: /no quorum/ });
  await assert.rejects(deposit(1n, undefined, "0x01", { raw: true }), { code: "halted" });
  assert.deepEqual(l1.sent, []);
});

test("no ether is sent for an account that cannot spend it", async (t) => {
  const l1 = Object.assign(new World(t), { contracts: { [TOKEN]: null } });
  const { deposit } = await l1.connect();
  for (const data of [uint(0, 20), uint(BigInt(ACCOUNT), 32)])
    await assert.rejects(deposit(1n, undefined, data), /would be lost/);
  await assert.rejects(deposit(1n, undefined, TOKEN), /only through calls from L1.*raw: true/);
  assert.deepEqual(l1.sent, []);
});

test("accounts and recipients at which funds would be lost are refused", async (t) => {
  const { bridge, lightClient, stakeTable, accounts } = JSON.parse(
    readFileSync("account-vectors.json"),
  );
  const [foreignTable, wallet, unreadable] = [..."de1"].map((digit) => `0x${digit.repeat(40)}`);
  const l1 = new World(t, { lightClient });
  for (const it of [lightClient, stakeTable, foreignTable, wallet]) l1.contracts[it] = null;
  l1.faults = {
    eth_getCode: (at) => (at === unreadable ? fails() : l1.eth_getCode(at)),
    eth_call(call, tag) {
      if (!call.data || ![stakeTable, foreignTable].includes(call.to))
        return l1.eth_call(call, tag);
      if (call.data === toFunctionSelector("nextSeal()")) return uint(1, 64);
      return uint(call.to === stakeTable ? BigInt(lightClient) : 1, 32);
    },
  };
  const { checkRecipient, checkAccount, call } = await l1.connect({ l1: { bridge } });
  for (const { text, refusal } of accounts) {
    if (refusal) await assert.rejects(call("", { to: [text] }), new RegExp(refusal), text);
    else assert.equal(await checkAccount(text), text.toLowerCase());
  }
  for (const [to, reason] of [
    [uint(0, 20), /zero address/],
    [uint(65_535, 20), /precompiled/],
    [bridge.replaceAll("b", "B"), /is the bridge/],
    [lightClient, /is the light client/],
    [stakeTable, /is the stake table/],
    [uint(1, 32), /40 hex digits/],
    [unreadable, { code: "wallet" }],
  ]) {
    await assert.rejects(checkRecipient(to), reason);
  }
  for (const to of [foreignTable, wallet, STRANGER, uint(65_536, 20)])
    assert.equal(await checkRecipient(to), to);
});

for (const message of [
  "execution reverted",
  "invalid opcode: INVALID",
  "out of gas",
  "invalid jump destination",
  "stack underflow (0 <=> 2)",
  "EVM error InvalidFEOpcode",
  "VM execution error",
]) {
  test(`a recipient that fails with "${message}" is refused before a call is signed`, async (t) => {
    const l1 = Object.assign(new World(t), { contracts: { [TOKEN]: message } });
    const { checkRecipient, call } = await l1.connect();
    await assert.rejects(checkRecipient(TOKEN), /refuses ether/);
    await assert.rejects(call("", { to: [TOKEN] }, assert.fail), /refuses ether/);
  });
}

test("a recipient is tested with a payment from the bridge, even if that is empty", async (t) => {
  const l1 = Object.assign(new World(t), { contracts: { [TOKEN]: "out of gas" }, balance: 0n });
  l1.faults = {
    eth_getCode: (at) => (at === TOKEN ? concat(["0xef0100", STRANGER]) : l1.eth_getCode(at)),
    eth_call(call, tag, overrides) {
      if (call.value && !(BigInt(overrides?.[call.from]?.balance ?? 0) >= BigInt(call.value)))
        throw nodeError("insufficient funds");
      return call.value && call.from !== BRIDGE ? "0x" : l1.eth_call(call, tag);
    },
  };
  await assert.rejects((await l1.connect()).checkRecipient(TOKEN), /refuses ether/);
});

test("each of many recipients is checked on a slow L1, and none on one that is down", async (t) => {
  const l1 = Object.assign(new World(t), { contracts: { [TOKEN]: "execution reverted" } });
  const to = [...Array.from({ length: 40 }, (_, i) => uint(100_000 + i, 20)), TOKEN];
  const slowly =
    (method) =>
    (...params) =>
      sleep(2000).then(() => l1[method](...params));
  l1.faults = { eth_getCode: slowly("eth_getCode"), eth_call: slowly("eth_call") };
  const { call, checkAccount } = await l1.connect();
  await assert.rejects(call("", { to }), /refuses ether/);

  l1.faults = { eth_getCode: () => NEVER };
  const began = Date.now();
  assert.deepEqual(await Promise.all(to.map(checkAccount)), to);
  assert.equal(Date.now() - began, 3000);
});

const encoded = ({ withdrawal }) => ({ encoded: concat([withdrawal, uint(9, 8), uint(0, 4)]) });
const indices = async (list) => (await Array.fromAsync(list)).map((it) => Number(it.index));

test("claims are listed by amount, without those of others or repeated ones", async (t) => {
  const l1 = new World(t);
  const pages = [claimOf(2, 2, STRANGER), ...[3, 3, 7].map((it) => claimOf(it, it))];
  l1.routes.claims = () => Response.json({ claims: pages.splice(0, 1).map(encoded) });
  const { claims } = await l1.connect({ nodes: ["http://a.invalid", "http://b.invalid"] });
  t.mock.method(console, "warn", () => {});
  assert.deepEqual(await indices(claims()), [7, 3]);
});

test("withdrawals are listed until they are paid, and again if a reorganization undoes that", async (t) => {
  const l1 = Object.assign(new World(t), { finalizes: false });
  const [first, second] = [claimOf(0, 5), claimOf(1, 8)];
  const from = (query, all) => all.filter((it) => it.index >= query.get("from"));
  l1.routes.claims = (query) => Response.json({ claims: from(query, [first]).map(encoded) });
  l1.routes.withdrawals = (query) => {
    const all = from(query, [first, second]);
    const json = ({ index, to, gwei }) => ({
      index: `${index}`,
      to,
      gwei: `${gwei}`,
      refund_of: null,
    });
    return Response.json({ withdrawals: all.map(json) });
  };
  const { claims, withdrawals } = await l1.connect();
  assert.deepEqual(await Array.fromAsync(withdrawals()), [
    { index: 1n, gwei: 8n, refundOf: null, claim: null },
    { index: 0n, gwei: 5n, refundOf: null, claim: first },
  ]);
  l1.include({ input: calldata("claim", first.withdrawal, 9n, "0x") });
  assert.deepEqual([await indices(withdrawals()), await indices(claims())], [[1], []]);
  l1.reorganize();
  assert.deepEqual(await indices(claims()), [0]);
});

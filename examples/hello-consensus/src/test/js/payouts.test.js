// Claims, and the exit from a halted rollup, on a model of L1.
import assert from "node:assert/strict";
import { test } from "node:test";
import { concat, parseGwei, sha256, stringToHex } from "viem";
import { calldata } from "./abi.js";
import { hash, uint, withLength } from "./bytes.js";
import { sleep } from "./time.js";
import { ACCOUNT, BRIDGE, DELAY, STRANGER, World, claimOf, fails, rejects } from "./world.js";

const CLAIM = claimOf(3, 5);
const BY_STRANGER = { from: STRANGER, input: calldata("claim", CLAIM.withdrawal, 9n, "0x") };
const PROOFS = "https://files.invalid/exit";

test("a claim succeeds only once it is final, also as a speed-up", async (t) => {
  const l1 = Object.assign(new World(t), { finalizes: false });
  const [client, steps] = [await l1.connect(), []];
  const { outcome } = await l1.start(client.claim(CLAIM, (step) => steps.push(step)));
  l1.mine();
  await sleep(10_000);
  l1.pool = l1.reorganize();
  const { inDoubt, pending } = await outcome;
  assert.deepEqual([inDoubt, steps], [true, ["signing", "mining", "finalizing", "mining"]]);

  l1.finalizes = true;
  const transaction = l1.mine({ block: l1.head + 1 }, 3);
  assert.deepEqual(await client.resume(pending), { alreadyDone: false, transaction });
});

test("a claim that is rejected, reverts or is cancelled fails", async (t) => {
  const l1 = new World(t);
  const { claim, pending } = await l1.connect();
  for (const changes of [{ reverts: true }, { to: ACCOUNT }]) {
    const { outcome } = await l1.start(claim(CLAIM));
    l1.mine(changes);
    assert.equal((await outcome).code, "reverted");
  }
  l1.faults = { eth_sendTransaction: rejects };
  await assert.rejects(claim(CLAIM), { code: "rejected" });
  await assert.rejects(claim({ ...CLAIM, path: uint(1, 32) }), { code: "invalid_proof" });
  assert.deepEqual(pending(), []);
});

test("a claim that another transaction has paid says so", async (t) => {
  const l1 = new World(t);
  const { claim } = await l1.connect();
  const { outcome } = await l1.start(claim(CLAIM));
  l1.include(BY_STRANGER);
  l1.mine();
  assert.deepEqual(await outcome, { alreadyDone: true });
  assert.deepEqual(await claim(CLAIM), { alreadyDone: true });
  assert.equal(l1.sent.length, 1);
});

for (const isUndone of [false, true]) {
  test(`a claim that is rejected while another pays it ${isUndone ? "in vain fails" : "says so"}`, async (t) => {
    const l1 = Object.assign(new World(t), { finalizes: false });
    l1.faults = { eth_sendTransaction: () => (l1.include(BY_STRANGER), rejects()) };
    const outcome = (await l1.connect()).claim(CLAIM).catch((error) => error.code);
    await sleep(10_000);
    if (isUndone) l1.reorganize();
    l1.finalized = l1.head;
    assert.deepEqual(await outcome, isUndone ? "rejected" : { alreadyDone: true });
  });
}

test("a pending claim is followed, and is sent again only if it was dropped", async (t) => {
  const l1 = new World(t);
  const claim = async () => (await l1.start((await l1.connect()).claim(CLAIM))).outcome;
  await claim();
  await claim();
  assert.equal(l1.sent.length, 1);
  l1.pool = [];
  await claim();
  assert.equal(l1.sent.length, 2);
});

/** A state with one balance: its commitment, and the proof for any key. */
function stateWith(owner, value) {
  const key = stringToHex(`\0cash/${owner}`);
  const node = concat(["0x00", withLength(key), withLength(stringToHex(value))]);
  const path = concat([uint(1, 4), withLength(node)]);
  return {
    anchor: hash("state", sha256(node), uint(3, 8)),
    proof: concat([uint(3, 8), path, path]),
  };
}

/** A halted rollup without nodes. Of its deposits, the first was delivered. */
async function halted(t, { isFrozen = true, value = '"500"' } = {}) {
  const { anchor, proof } = stateWith(ACCOUNT, value);
  const l1 = new World(t, { delay: DELAY, balances: stringToHex("cash/"), anchor, next: 1n });
  for (const [from, gwei] of [ACCOUNT, STRANGER, ACCOUNT, ACCOUNT].map((it, i) => [
    it,
    (i + 1) % 4,
  ]))
    l1.include({ from, input: calldata("deposit", ACCOUNT), value: parseGwei(`${gwei}`) });
  const { withdrawal, path } = CLAIM;
  const files = {
    "index.json": { chainId: 5, bridge: BRIDGE, height: 5, anchor },
    [`accounts/${ACCOUNT}.json`]: {
      ...{ height: 5, anchor, gwei: "999", proof },
      withdrawals: [{ index: 3, gwei: "999", withdrawal, count: 9, path }],
    },
  };
  for (const [name, json] of Object.entries(files))
    l1.routes[`/exit/${name}`] = () => Response.json(json);
  if (isFrozen) {
    l1.advance(100_000);
    l1.include({ from: STRANGER, input: calldata("freeze") });
  }
  const [index, account] = Object.values(files);
  return { l1, index, account, exit: await l1.connectBridge({ chainId: undefined }) };
}

async function mined(l1, payout) {
  const { outcome } = await l1.start(payout);
  assert.deepEqual({ alreadyDone: false, transaction: l1.mine() }, await outcome);
  return l1.sent.at(-1).input;
}

test("a bridge is frozen only after its delay, and pays nothing before", async (t) => {
  const { l1, exit } = await halted(t, { isFrozen: false });
  l1.views.freezableAt = DELAY;
  const freezableAt = new Date("1970-01-15Z");
  const status = { hasExit: true, isFrozen: false, isLate: false, canFreeze: false, freezableAt };
  assert.deepEqual(await exit.exitStatus(), status);
  const { isFrozen, deposits, balance } = await exit.due(PROOFS);
  const message = /can be frozen after 1970-01-15T00:00/;
  await assert.rejects(exit.freeze(), { code: "not_freezable", message });
  await assert.rejects(exit.refund(deposits[0]), { code: "not_frozen", message });
  await assert.rejects(exit.escape(balance), { code: "not_frozen", message });
  assert.deepEqual([isFrozen, l1.sent], [false, []]);

  l1.advance(60_000);
  assert.deepEqual(await exit.exitStatus(), { ...status, isLate: true });
  l1.advance(60_000);
  assert.deepEqual(await exit.exitStatus(), { ...status, isLate: true, canFreeze: true });
  await mined(l1, exit.freeze());
  assert.deepEqual(await exit.exitStatus(), { ...status, isLate: true, isFrozen: true });
  assert.deepEqual(await exit.freeze(), { alreadyDone: true });
  await assert.rejects((await l1.connect()).deposit(1n), { code: "frozen", inDoubt: false });
});

test("all that is due is listed with its proven amount, until it is paid", async (t) => {
  const { l1, exit, account } = await halted(t);
  const due = await exit.due(PROOFS);
  const deposits = [{ index: 2n, gwei: 3n }];
  const balance = { owner: ACCOUNT, gwei: 500n, proof: account.proof };
  assert.deepEqual(due, { isFrozen: true, deposits, claims: [CLAIM], balance });
  assert.deepEqual(await exit.due(`${PROOFS}/index.json`), due);
  assert.deepEqual(await exit.due(), { ...due, claims: [], balance: null });
  assert.deepEqual((await exit.due(PROOFS, STRANGER)).deposits, [{ index: 1n, gwei: 2n }]);
  l1.views.held = 400n;
  assert.equal((await exit.due(PROOFS)).balance.gwei, 400n);

  assert.equal(await mined(l1, exit.refund(deposits[0])), calldata("refund", 2n));
  assert.equal(await mined(l1, exit.escape(balance)), calldata("escape", ACCOUNT, balance.proof));
  await mined(l1, exit.claim(CLAIM));
  assert.deepEqual(await exit.due(PROOFS), { ...due, deposits: [], claims: [], balance: null });
  assert.deepEqual(await exit.escape(balance), { alreadyDone: true });
});

/** Spreads withdrawals of these amounts over files of 100, and returns the numbers of those read. */
function withdrawals({ l1, account }, amounts) {
  const read = [];
  for (let page = 0; page * 100 < amounts.length; page++) {
    const claims = amounts.slice(page * 100, page * 100 + 100).map((gwei, i) => {
      const { withdrawal, path } = claimOf(page * 100 + i, gwei);
      return { withdrawal, count: 9, path };
    });
    const file = { ...account, withdrawals: claims, more: page * 100 + 100 < amounts.length };
    const name = `/exit/accounts/${ACCOUNT}${page ? `-${page}` : ""}.json`;
    l1.routes[name] = () => (read.push(page), Response.json(file));
  }
  return read;
}

test("dust is not read, but a withdrawal behind many paid ones is", async (t) => {
  const rollup = await halted(t);
  const read = withdrawals(rollup, [...Array(151).fill(7), ...Array(2000).fill(1)]);
  for (let index = 0; index < 150; index++) {
    const input = calldata("claim", claimOf(index, 7).withdrawal, 9n, "0x");
    rollup.l1.include({ from: STRANGER, input });
  }
  const { balance, claims } = await rollup.exit.due(PROOFS);
  assert.deepEqual([balance.gwei, claims[0], claims.length], [500n, claimOf(150, 7), 100]);
  assert.deepEqual(read, [0, 1, 2]);
});

test("further files that are missing or never end are refused", async (t) => {
  const { l1, exit, account } = await halted(t);
  account.more = true;
  await assert.rejects(exit.due(PROOFS), { code: "invalid_proof", message: /-1.json is missing/ });
  l1.routes[`/exit/accounts/${ACCOUNT}-1.json`] = () => Response.json(account);
  await assert.rejects(exit.due(PROOFS), { code: "invalid_proof", message: /no new withdrawal/ });
});

test("an owner that refuses ether names another recipient", async (t) => {
  const { l1, exit } = await halted(t);
  l1.contracts[ACCOUNT] = "execution reverted";
  const { deposits, claims, balance } = await exit.due(PROOFS);
  for (const [pay, item, input] of [
    [exit.refund, deposits[0], calldata("refundTo", 2n, STRANGER)],
    [exit.claim, claims[0], calldata("claimTo", CLAIM.withdrawal, 9n, "0x", STRANGER)],
    [exit.escape, balance, calldata("escapeTo", STRANGER, balance.proof)],
  ]) {
    await assert.rejects(pay(item), { code: "refuses_ether" });
    for (const to of [BRIDGE, uint(1, 20), ACCOUNT])
      await assert.rejects(pay(item, undefined, { to }), /would be lost/);
    assert.equal(await mined(l1, pay(item, undefined, { to: STRANGER })), input);
  }
});

for (const [name, damage, code, message] of [
  ["are for another anchor", (it) => (it.index.anchor = uint(1, 32)), "other_anchor", /height 5/],
  ["are half replaced", (it) => (it.account.anchor = uint(1, 32)), "other_anchor", /written again/],
  ["are for another bridge", (it) => (it.index.bridge = STRANGER), "invalid_proof", /not for/],
  ["are for another chain", (it) => (it.index.chainId = 1), "invalid_proof", /not for/],
  ["are missing", (it) => (it.l1.routes = {}), "invalid_proof", /no index.json/],
  [
    "cannot be fetched",
    (it) => (it.l1.routes["/exit/index.json"] = fails),
    "unavailable",
    /cannot read/,
  ],
  [
    "are a web page",
    (it) => (it.l1.routes["/exit/index.json"] = () => new Response("<html>")),
    "unavailable",
    /not a JSON object/,
  ],
  [
    "prove another state",
    (it) => (it.account.proof = stateWith(ACCOUNT, '"900"').proof),
    "invalid_proof",
    /another state/,
  ],
  [
    "have a false path",
    (it) => (it.account.withdrawals[0].path = uint(1, 32)),
    "invalid_proof",
    /invalid/,
  ],
  [
    "have another's withdrawal",
    (it) => (it.account.withdrawals[0].withdrawal = claimOf(3, 5, STRANGER).withdrawal),
    "invalid_proof",
    /malformed/,
  ],
  ["are malformed", (it) => (it.account.withdrawals = [null]), "invalid_proof", /malformed/],
]) {
  test(`files that ${name} are refused`, async (t) => {
    const rollup = await halted(t);
    damage(rollup);
    await assert.rejects(rollup.exit.due(PROOFS), { code, message });
  });
}

test("no gas is paid for a false proof of a balance", async (t) => {
  const { l1, exit } = await halted(t);
  const balance = { owner: ACCOUNT, gwei: 900n, proof: stateWith(ACCOUNT, '"900"').proof };
  await assert.rejects(exit.escape(balance), { code: "invalid_proof" });
  assert.deepEqual(l1.sent, []);
});

for (const delay of [null, 0n]) {
  test(`a bridge whose delay is ${delay} has no exit`, async (t) => {
    const l1 = new World(t, { delay });
    const exit = await l1.connectBridge();
    assert.equal((await exit.exitStatus()).hasExit, false);
    for (const call of [exit.freeze, exit.due, () => exit.refund({ index: 0n, gwei: 1n })])
      await assert.rejects(call(), { code: "no_exit" });
    await mined(l1, exit.claim(CLAIM));
  });
}

test("a failing provider or a wrong address is not taken for a bridge without an exit", async (t) => {
  const l1 = new World(t, { delay: DELAY });
  await assert.rejects((await l1.connectBridge({ bridge: STRANGER })).exitStatus(), {
    code: "wrong_bridge",
  });
  const { exitStatus } = await l1.connectBridge();
  let calls = 0;
  l1.faults = { eth_call: (...call) => (++calls === 2 ? fails() : l1.eth_call(...call)) };
  await assert.rejects(exitStatus(), { code: "wallet" });
  assert.ok((await exitStatus()).hasExit);
});

test("a deposit that a freeze has undone is not reported as credited", async (t) => {
  const l1 = new World(t, { delay: DELAY, freezableAt: 0n });
  const { outcome } = await l1.deposit();
  l1.mine();
  l1.include({ from: STRANGER, input: calldata("freeze") });
  const { code, inDoubt, message } = await outcome;
  assert.deepEqual([code, inDoubt, (await l1.connect()).pending()], ["frozen", false, []]);
  assert.match(message, /without crediting deposit 0; take its refund/);
});

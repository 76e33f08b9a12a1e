// Deposits on a model of L1, with a wallet, a provider and an owner that interfere.
import assert from "node:assert/strict";
import { test } from "node:test";
import { parseGwei } from "viem";
import { calldata } from "./abi.js";
import { sleep } from "./time.js";
import { ACCOUNT, BRIDGE, NEVER, STRANGER, TIMEOUT } from "./world.js";
import { World, claimOf, fails, nodeError, settled } from "./world.js";

const CANCELLATION = { to: ACCOUNT, input: "0x", value: "0x0" };
const DEPOSIT = { input: calldata("deposit", ACCOUNT), value: `${parseGwei("7")}` };

/** Lets the provider keep only the latest state, and answer like Besu or Geth for older ones. */
function prune(l1, answer) {
  const isOld = (tag) => tag === "finalized" || Number(tag) < l1.head;
  l1.faults = {
    eth_getTransactionCount: (from, tag) =>
      isOld(tag) ? answer() : l1.eth_getTransactionCount(from, tag),
    eth_call: (call, tag) => (isOld(tag) ? fails() : l1.eth_call(call, tag)),
  };
}

for (const [name, answer] of Object.entries({ zero: () => "0x0", "an error": fails })) {
  test(`an old speed-up is found if the provider answers ${name} for old states`, async (t) => {
    const l1 = new World(t);
    const { pending } = await (await l1.deposit()).outcome;
    for (let i = 0; i < 40; i++) l1.include({ ...DEPOSIT, from: STRANGER }, 1);
    const transaction = l1.mine({}, 600);
    l1.finalized -= 64;
    prune(l1, answer);
    assert.deepEqual(await (await l1.connect()).resume(pending), {
      index: 40n,
      transaction,
      refunded: false,
      height: 1n,
      proven: false,
    });
  });

  test(`a cancellation ends if the provider answers ${name} even for the finalized state`, async (t) => {
    const l1 = Object.assign(new World(t), { finalizes: false });
    const { outcome } = await l1.deposit();
    prune(l1, answer);
    l1.mine(CANCELLATION);
    await sleep(10_000);
    l1.finalized = l1.head;
    l1.advance();
    const { code, inDoubt } = await outcome;
    assert.deepEqual([code, inDoubt], ["reverted", false]);
  });
}

for (const [name, changes] of Object.entries({
  "a cancellation": CANCELLATION,
  "a revert": { reverts: true },
  "another deposit": { input: calldata("deposit", STRANGER) },
  "an authorization": { ...CANCELLATION, from: STRANGER, authorizes: true },
})) {
  test(`${name} with the nonce is a failure only once it is final`, async (t) => {
    const l1 = Object.assign(new World(t), { finalizes: false });
    const { outcome } = await l1.deposit();
    l1.mine(changes);
    const doubt = await outcome;
    assert.deepEqual([doubt.code, doubt.inDoubt], ["timeout", true]);

    l1.finalized = l1.head;
    const client = await l1.connect();
    await assert.rejects(client.resume(doubt.pending), { code: "reverted", inDoubt: false });
    assert.deepEqual(client.pending(), []);
  });

  test(`a deposit is reported if a reorganization undoes ${name}`, async (t) => {
    const l1 = Object.assign(new World(t), { finalizes: false });
    const { outcome } = await l1.deposit();
    const [original] = l1.pool;
    l1.mine(changes);
    await sleep(60_000);
    l1.reorganize();
    l1.finalized = l1.head;
    await sleep(10_000);
    l1.finalizes = true;
    l1.include(original);
    assert.equal((await outcome).transaction, original.hash);
  });
}

test("another deposit that takes the index is not reported, even with a cached receipt", async (t) => {
  const l1 = Object.assign(new World(t), { finalizes: false });
  const { outcome } = await l1.deposit();
  const receipt = l1.eth_getTransactionReceipt(l1.mine());
  await sleep(20_000);
  l1.faults = { eth_getTransactionReceipt: () => receipt };
  l1.reorganize();
  l1.finalizes = true;
  l1.include({ ...DEPOSIT, from: STRANGER });
  assert.ok((await outcome).inDoubt);
});

test("a refund is reported as one, also after a reorganization", async (t) => {
  const l1 = Object.assign(new World(t), { statuses: ["credited", "refunded"], finalizes: false });
  const { outcome } = await l1.deposit();
  l1.mine();
  await sleep(20_000);
  const [own] = l1.reorganize();
  l1.finalizes = true;
  l1.include({ ...DEPOSIT, from: STRANGER }, 1);
  l1.include(own);
  const { index, refunded } = await outcome;
  assert.deepEqual([index, refunded], [1n, true]);
});

test("a speed-up is found below the block at which the deposit was sent", async (t) => {
  const l1 = Object.assign(new World(t), { finalizes: false });
  for (let i = 0; i < 3; i++) l1.include({ ...DEPOSIT, from: STRANGER }, 1);
  const { outcome } = await l1.deposit();
  l1.reorganize(95);
  l1.finalizes = true;
  const transaction = l1.mine({ block: 96 });
  assert.equal((await outcome).transaction, transaction);
});

const AUTHORIZATION = { ...CANCELLATION, from: STRANGER, authorizes: true };
const BY_CODE = { ...CANCELLATION, inner: DEPOSIT };
for (const [name, [replacement, later]] of Object.entries({
  "by hand after a cancellation": [CANCELLATION, DEPOSIT],
  "by hand after a revert": [{ reverts: true }, DEPOSIT],
  "by the account's code with the nonce": [BY_CODE],
  "by a sponsor with the authorization": [{ ...BY_CODE, ...AUTHORIZATION }],
  "by a sponsor long after the authorization": [AUTHORIZATION, { ...BY_CODE, from: STRANGER }],
})) {
  test(`an equal deposit ${name} is named, and is no failure`, async (t) => {
    const l1 = new World(t);
    const { outcome } = await l1.deposit();
    const first = l1.mine(replacement, 200);
    const transaction = later ? l1.include(later) : first;
    const error = await outcome;
    assert.deepEqual([error.inDoubt, error.transaction], [true, transaction]);
    await assert.rejects((await l1.connect()).resume(error.pending), /equal deposit.*number 0/);
  });
}

test("an equal deposit is named with the risk that an unanswered one pays again", async (t) => {
  const l1 = new World(t);
  l1.faults = { eth_sendTransaction: () => NEVER };
  const client = await l1.connect();
  const { pending } = await client.deposit(7n).catch((error) => error);
  l1.include({ ...BY_CODE, from: STRANGER });
  await assert.rejects(client.resume(pending), /equal deposit.*may still be mined and pay again/);
});

test("an equal deposit that is not final yet keeps a cancellation from being reported", async (t) => {
  const l1 = new World(t);
  const { outcome } = await l1.deposit();
  l1.mine(CANCELLATION);
  l1.finalizes = false;
  l1.include({ ...BY_CODE, from: STRANGER, to: STRANGER });
  assert.ok((await outcome).inDoubt);
});

test("an equal deposit that a reorganization puts into an earlier block is named", async (t) => {
  const l1 = new World(t);
  const { outcome } = await l1.deposit();
  l1.reorganize(95);
  l1.mine({ ...CANCELLATION, block: 96 }, 0);
  l1.include({ ...DEPOSIT, block: 97 });
  assert.match((await outcome).message, /equal deposit/);
});

test("earlier equal deposits, and those of others, do not hide a cancellation", async (t) => {
  const l1 = Object.assign(new World(t), { finalizes: false });
  l1.include(DEPOSIT);
  l1.include({ ...BY_CODE, from: STRANGER });
  const { outcome } = await l1.deposit();
  l1.finalizes = true;
  l1.mine(CANCELLATION);
  l1.include({ ...DEPOSIT, from: STRANGER });
  l1.include({ ...DEPOSIT, value: `${parseGwei("8")}` });
  assert.equal((await outcome).code, "reverted");
});

for (const [name, faults] of Object.entries({
  "drops the transaction": {},
  "switches the network": { eth_chainId: () => "0x1" },
  "hides a switch": { eth_call: () => "0x", eth_getTransactionCount: () => "0x99" },
  "stops answering": { eth_getTransactionReceipt: () => NEVER },
  "omits the logs": {
    eth_getTransactionReceipt: () => ({ blockNumber: "0x50", status: "0x1", logs: [] }),
  },
  "answers nonsense": { eth_getTransactionReceipt: () => ({ blockNumber: 1 }) },
})) {
  test(`if the wallet ${name}, the deposit ends in doubt, and can be resumed`, async (t) => {
    const l1 = new World(t);
    const { outcome } = await l1.deposit();
    const began = Date.now();
    l1.faults = faults;
    const { inDoubt, pending } = await outcome;
    assert.ok(
      inDoubt && Date.now() - began < TIMEOUT + 20_000 && l1.requests < 400,
      `${l1.requests} requests`,
    );

    l1.faults = {};
    const transaction = l1.mine({}, 50_000);
    assert.equal((await (await l1.connect()).resume(pending)).transaction, transaction);
  });
}

test("a deposit without a hash is found, but is not confused with an equal one", async (t) => {
  const l1 = new World(t);
  const client = await l1.connect();
  l1.faults = { eth_sendTransaction: fails };
  const lost = await settled(client.deposit(7n));
  assert.deepEqual([lost.message, lost.inDoubt], ["rate limit", true]);

  l1.faults = { eth_sendTransaction: (sent) => (l1.eth_sendTransaction(sent), NEVER) };
  const { pending } = await (await l1.deposit(client)).outcome;
  const transaction = l1.mine();
  assert.equal((await client.resume(pending)).transaction, transaction);
  await assert.rejects(client.resume(lost.pending), { inDoubt: true, message: /not mined/ });
  client.forget(lost.pending);
  assert.deepEqual([client.pending(), l1.sent.length], [[], 1]);
});

test("the deposits of two clients with one account go one after another", async (t) => {
  const l1 = new World(t);
  const both = [await l1.deposit(), await l1.deposit()];
  assert.equal(l1.pool.length, 1);
  l1.mine();
  await sleep(5000);
  l1.mine();
  for (const [i, { outcome }] of both.entries()) assert.equal((await outcome).index, BigInt(i));
});

for (const kind of ["a wallet", "a viem account"]) {
  test(`a dropped deposit of ${kind} does not take the credit of an equal one`, async (t) => {
    const l1 = new World(t);
    const client = await (kind === "a wallet" ? l1.connect() : l1.connectLocal(t));
    const { pending } = await (await l1.deposit(client)).outcome;
    l1.pool = [];
    const { outcome } = await l1.deposit(client);
    l1.mine();
    assert.equal((await outcome).index, 0n);
    await assert.rejects(client.resume(pending), { code: "reverted" });
  });
}

for (const name of ["one nonce", "no hashes"]) {
  test(`of two equal deposits with ${name}, only the newer takes a replacement`, async (t) => {
    const l1 = new World(t);
    if (name === "no hashes")
      l1.faults = { eth_sendTransaction: (sent) => (l1.eth_sendTransaction(sent), NEVER) };
    const doubts = [await (await l1.deposit()).outcome];
    l1.pool = [];
    doubts.push(await (await l1.deposit()).outcome);
    const transaction = l1.mine({});
    const client = await l1.connect();
    const [older, newer] = await Promise.allSettled(doubts.map((it) => client.resume(it.pending)));
    assert.deepEqual([older.status, newer.value?.transaction], ["rejected", transaction]);
  });
}

test("the entries of release 8's journal finish", async (t) => {
  const l1 = new World(t);
  const { withdrawal, count, path } = claimOf(3, 5);
  const claim = calldata("claim", withdrawal, count, path);
  const common = { block: 100, others: [] };
  const deposit = { ...common, gwei: "7", input: DEPOSIT.input };
  const entries = [
    { ...deposit, id: "sped up", leastNonce: 0, nonce: 0, hash: `0x${"aa".repeat(32)}` },
    { ...deposit, id: "cancelled", leastNonce: 1, nonce: 1, hash: `0x${"bb".repeat(32)}` },
    { ...deposit, id: "no hash", leastNonce: 2 },
    { ...common, id: "claim", gwei: "5", claimed: "3", input: claim, leastNonce: 3 },
  ];
  const hashes = [DEPOSIT, CANCELLATION, DEPOSIT, { input: claim }].map((it) => l1.include(it));
  entries[3].hash = hashes[3];
  l1.stored.set(`hotshot4j ${BRIDGE} ${ACCOUNT}`, JSON.stringify(entries));

  const client = await l1.connect();
  assert.deepEqual(
    client.pending().map(({ kind, gwei, index }) => [kind, gwei, index]),
    [...Array(3).fill(["deposit", 7n, undefined]), ["claim", 5n, 3n]],
  );
  assert.equal((await client.resume("sped up")).transaction, hashes[0]);
  assert.equal((await client.resume("no hash")).transaction, hashes[2]);
  await assert.rejects(client.resume("cancelled"), { code: "reverted" });
  assert.deepEqual(await client.resume("claim"), { alreadyDone: false, transaction: hashes[3] });
  assert.deepEqual([client.pending(), l1.sent], [[], []]);
});

const offers = (l1) => l1.sent.map(({ nonce, cap, tip }) => [Number(nonce), cap, tip]);

test("a viem account's fees follow the base fee, with one nonce, up to the limit", async (t) => {
  const l1 = new World(t);
  const client = await l1.connectLocal(t, { maxGasPrice: parseGwei("70"), timeout: 600_000 });
  const { outcome } = await l1.deposit(client);
  for (const gwei of ["15", "25", "60", "69.5", "80"]) {
    l1.baseFee = parseGwei(gwei);
    await sleep(45_000);
  }
  assert.deepEqual(offers(l1), [
    [0, 21, 1],
    [0, 51, 1.100000001],
    [0, 70, 1.210000002],
  ]);
  l1.pool = [];
  const transaction = l1.include(l1.sent[0]);
  assert.equal((await outcome).transaction, transaction);
  await assert.rejects(client.deposit(7n), { code: "gas_price", inDoubt: false });
});

test("a viem account pays no absurd tip, and no more than it has", async (t) => {
  const l1 = new World(t);
  l1.faults = { eth_maxPriorityFeePerGas: () => `${parseGwei("5000")}` };
  const client = await l1.connectLocal(t);
  l1.balance = parseGwei("1000000");
  await assert.rejects(client.deposit(7n), { message: /too little ether/, inDoubt: false });
  l1.balance = 10n ** 18n;
  await (
    await l1.deposit(client)
  ).outcome;
  assert.deepEqual(offers(l1), [[0, 30, 10]]);
});

for (const [name, interfere, count] of [
  ["is sent again", () => {}, 2],
  ["does not outbid its cancellation", (l1) => l1.pool.push({ ...CANCELLATION, nonce: "0x0" }), 1],
  ["is not sent after an equal one", (l1) => l1.include({ ...BY_CODE, from: STRANGER }), 1],
  ["is not sent to a closed bridge", (l1) => (l1.views.overdue = true), 1],
]) {
  test(`a viem account's dropped deposit ${name}`, async (t) => {
    const l1 = new World(t);
    const { outcome } = await l1.deposit(await l1.connectLocal(t));
    l1.pool = [];
    interfere(l1);
    assert.ok((await outcome).inDoubt);
    assert.deepEqual(offers(l1), Array(count).fill([0, 21, 1]));
  });
}

test("no error of a provider proves that a signed deposit was not sent", async (t) => {
  const l1 = new World(t);
  const client = await l1.connectLocal(t);
  l1.faults = {
    eth_sendRawTransaction(signed) {
      l1.eth_sendRawTransaction(signed);
      throw nodeError("insufficient funds");
    },
  };
  const { inDoubt, pending } = await settled(client.deposit(7n));
  const transaction = l1.mine();
  assert.deepEqual([inDoubt, (await client.resume(pending)).transaction], [true, transaction]);
});

// Deposits with an id pay once, on both versions of the bridge, and only with a durable journal.
import assert from "node:assert/strict";
import { test } from "node:test";
import { keccak256, parseGwei, stringToHex } from "viem";
import { calldata } from "./abi.js";
import { sleep } from "./time.js";
import {
  ACCOUNT,
  BRIDGE,
  NEVER,
  STRANGER,
  World,
  claimOf,
  fails,
  rejects,
  settled,
} from "./world.js";

const ORDER = { id: "order-é" };
const CANCELLATION = { to: ACCOUNT, input: "0x", value: "0x0" };
const BY_HAND = { input: calldata("deposit", ACCOUNT), value: `${parseGwei("7")}` };

/** Calls `deposit` with the order's id in a new client, as after a restart. */
const repeat = async (l1, gwei = 7n, options = {}) =>
  (await l1.connect(options)).deposit(gwei, undefined, undefined, ORDER);

async function paid(l1, options = ORDER) {
  const { outcome } = await l1.deposit(undefined, options);
  l1.mine();
  return outcome;
}

async function cancelled(l1, options = ORDER) {
  const { outcome } = await l1.deposit(undefined, options);
  l1.mine(CANCELLATION);
  const { code, inDoubt } = await outcome;
  assert.deepEqual([code, inDoubt], ["reverted", false]);
}

for (const [bridge, delay] of Object.entries({ "without ids": null, "with ids": 0n })) {
  const on = (name, body) =>
    test(`on a bridge ${bridge}, ${name}`, (t) => body(new World(t, { delay }), t));

  on("a paid order returns its deposit, even once the bridge has closed", async (l1) => {
    const first = await paid(l1);
    const once = calldata("depositOnce", ACCOUNT, keccak256(stringToHex(ORDER.id)));
    assert.equal(l1.sent[0].input, delay === null ? BY_HAND.input : once);
    l1.views.overdue = true;
    assert.deepEqual(await repeat(l1), first);
    await assert.rejects(repeat(l1, 8n), /order-é has been used with another amount/);
    assert.equal(l1.sent.length, 1);
  });

  on("equal orders with other ids are other deposits", async (l1) => {
    const all = [await paid(l1), await paid(l1, { id: "next" }), await paid(l1, {})];
    assert.deepEqual(
      all.map((it) => it.index),
      [0n, 1n, 2n],
    );
  });

  on("concurrent calls with one id make one deposit", async (l1) => {
    const both = [await l1.deposit(undefined, ORDER), await l1.deposit(undefined, ORDER)];
    l1.mine();
    assert.deepEqual(await both[0].outcome, await both[1].outcome);
    assert.equal(l1.sent.length, 1);
  });

  for (const [name, interfere] of Object.entries({
    "a restart": () => {},
    forget: async (l1, id) => (await l1.connect()).forget(id),
    "damage to the list": (l1) => l1.stored.set(`hotshot4j ${BRIDGE} ${ACCOUNT}`, "{"),
  })) {
    on(`an order in doubt is resumed after ${name}`, async (l1) => {
      const { pending } = await (await l1.deposit(undefined, ORDER)).outcome;
      await interfere(l1, pending);
      const transaction = l1.mine({});
      assert.equal((await repeat(l1)).transaction, transaction);
      assert.equal(l1.sent.length, 1);
    });
  }

  on("a repeat that fails leaves an open order in doubt", async (l1) => {
    const { pending } = await (await l1.deposit(undefined, ORDER)).outcome;
    l1.faults = { eth_getTransactionByHash: fails, eth_call: fails };
    await assert.rejects(repeat(l1), { inDoubt: true, pending });
  });

  on("a repeat that sends nothing does not deny the earlier attempt", async (l1) => {
    const { outcome } = await l1.deposit(undefined, ORDER);
    await outcome;
    l1.faults = { eth_getTransactionByHash: fails, eth_call: fails };
    await assert.rejects(repeat(l1), /not known yet|earlier attempt with this id may still pay/);
  });

  on("a rejected or cancelled order is paid by its repeat, despite equal ones", async (l1) => {
    l1.faults = { eth_sendTransaction: rejects };
    await assert.rejects(repeat(l1), { code: "rejected", inDoubt: false });
    l1.faults = {};
    await cancelled(l1);
    assert.deepEqual((await l1.connect()).pending(), []);
    await paid(l1, { id: "next" });
    await paid(l1, {});
    assert.equal((await paid(l1)).index, 2n);
  });

  for (const [name, transaction] of Object.entries({
    "by hand": BY_HAND,
    "through a relayer": { from: STRANGER, to: STRANGER, inner: BY_HAND },
  })) {
    on(`a cancelled order that its owner has paid ${name} is not paid again`, async (l1) => {
      await cancelled(l1);
      await cancelled(l1, { id: "next" });
      l1.include(transaction);
      await assert.rejects(repeat(l1), { inDoubt: true, message: /number 0: a repeat takes it/ });
      assert.equal((await repeat(l1)).index, 0n);
      assert.equal(l1.sent.length, 2);
      assert.equal((await paid(l1, { id: "next" })).index, 1n, "one deposit pays one order");
    });
  }

  on("a viem account's dropped order is sent again with its nonce", async (l1, t) => {
    const client = await l1.connectLocal(t);
    await (
      await l1.deposit(client, ORDER)
    ).outcome;
    l1.pool = [];
    const outcome = client.deposit(7n, undefined, undefined, ORDER);
    await sleep(40_000);
    const transaction = l1.mine();
    assert.equal((await outcome).transaction, transaction);
    assert.deepEqual(
      l1.sent.map((it) => it.nonce),
      ["0x0", "0x0"],
    );
  });

  on("an order whose prompt was lost is sent again only if that is safe", async (l1) => {
    l1.faults = { eth_sendTransaction: () => NEVER };
    await assert.rejects(repeat(l1), { inDoubt: true });
    l1.faults = {};
    await assert.rejects(repeat(l1), { inDoubt: true });
    assert.equal(l1.sent.length, delay === null ? 0 : 1);
  });
}

test("of two orders whose errors have named one deposit, only the first takes it", async (t) => {
  const l1 = Object.assign(new World(t), { statuses: ["pending"] });
  const orders = [ORDER, { id: "next" }];
  for (const order of orders) await cancelled(l1, order);
  l1.include({ from: STRANGER, to: STRANGER, inner: BY_HAND });
  const { deposit } = await l1.connect();
  const pay = (order) => settled(deposit(7n, undefined, undefined, order));
  for (const order of orders) assert.match((await pay(order)).message, /number 0/);
  const [first, second] = orders.map(pay);
  await sleep(10_000);
  l1.statuses = [];
  assert.deepEqual([(await first).index, (await second).code], [0n, "reverted"]);
});

test("the bridge's ids stand in for a lost journal", async (t) => {
  const l1 = new World(t, { delay: 0n });
  const first = await paid(l1);
  l1.stored.clear();
  await assert.rejects(repeat(l1, 8n), /has been used with another amount/);
  assert.deepEqual(await repeat(l1), first);
  assert.equal(l1.sent.length, 1);
});

test("a repeat's cancellation is no failure while the first prompt may be approved", async (t) => {
  const l1 = new World(t, { delay: 0n });
  l1.faults = { eth_sendTransaction: () => NEVER };
  await settled(repeat(l1));
  l1.faults = {};
  const { outcome } = await l1.deposit(undefined, ORDER);
  l1.mine(CANCELLATION);
  assert.ok((await outcome).inDoubt);
  assert.equal((await paid(l1)).index, 0n);
});

const forbidden = () => {
  throw new DOMException("denied", "SecurityError");
};
const FAILING = {
  "is full": { getItem: () => null, setItem: forbidden },
  "is forbidden": { getItem: forbidden, setItem: forbidden },
  "keeps nothing": { getItem: () => null, setItem: () => {} },
  "is asynchronous": { getItem: async () => null, setItem: async () => {} },
};

for (const [name, storage] of Object.entries(FAILING)) {
  test(`if the storage ${name}, nothing is deposited, but ether can be claimed`, async (t) => {
    const l1 = new World(t);
    const client = await l1.connect({ storage });
    for (const options of [ORDER, {}]) {
      const deposit = client.deposit(7n, undefined, undefined, options);
      await assert.rejects(deposit, { code: "storage", inDoubt: false });
    }
    assert.deepEqual([l1.sent, client.pending()], [[], []]);
    const { outcome } = await l1.start(client.claim(claimOf(0, 5)));
    assert.deepEqual({ alreadyDone: false, transaction: l1.mine() }, await outcome);
  });
}

test("a browser that forbids localStorage deposits nothing", async (t) => {
  const l1 = new World(t);
  globalThis.window = Object.defineProperty({}, "localStorage", { get: forbidden });
  t.after(() => delete globalThis.window);
  const client = await l1.connect({ storage: undefined });
  await assert.rejects(client.deposit(7n), { code: "storage" });
  assert.deepEqual(l1.sent, []);
});

test("in Node.js, only a deposit without an id works without a durable storage", async (t) => {
  const l1 = new World(t, { delay: 0n });
  for (const storage of [undefined, sessionStorage])
    await assert.rejects(repeat(l1, 7n, { storage }), {
      code: "storage",
      message: /--localstorage-file/,
    });
  assert.deepEqual(l1.sent, []);
  const { outcome } = await l1.deposit(await l1.connect({ storage: undefined }));
  assert.equal(l1.mine(), (await outcome).transaction);
});

test("an order whose record is damaged is not paid again", async (t) => {
  const l1 = new World(t);
  await paid(l1);
  for (const damage of ["{", "[{}]", "7"]) {
    for (const key of l1.stored.keys()) l1.stored.set(key, damage);
    await assert.rejects(repeat(l1), { code: "storage" });
  }
  assert.equal(l1.sent.length, 1);
});

test("an id must be short text", async (t) => {
  const { deposit } = await new World(t).connect();
  for (const id of ["", 17, null, "\ud800", "x".repeat(257)])
    await assert.rejects(deposit(7n, undefined, undefined, { id }), /1 to 256 characters/);
});

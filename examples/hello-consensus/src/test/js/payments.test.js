// Deposits on a model of L1, with a wallet that interferes, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { secp256k1 } from "@noble/curves/secp256k1";
import { concat, numberToHex, pad, toEventSelector, toFunctionSelector } from "viem";
import { uint } from "./bytes.js";
import { virtualTime } from "./clock.js";
import { genesis, genesisHash } from "./forge.js";
import { connect, privateKeyToAccount } from "./hotshot.js";
import { sleep } from "./time.js";

const OWNER = privateKeyToAccount(uint(1, 32));
const BRIDGE = `0x${"b1".repeat(20)}`;
const TIMEOUT = 120_000;
const NEVER = new Promise(() => {});

class World {
  head = 100;
  finalized = 90;
  pool = [];
  mined = [];
  /** The nodes' status of each deposit. */
  statuses = ["credited", "credited"];
  /** Methods that the wallet answers differently. */
  faults = {};
  requests = 0;
  #hashes = 0;
  #stored = new Map();

  constructor(t) {
    virtualTime(t);
    t.mock.method(globalThis, "fetch", async (url) => {
      const status = this.statuses[new URL(url).searchParams.get("index")];
      return Response.json({ genesis, tables: {}, bridge: BRIDGE, rules: 3, height: "1", status });
    });
  }

  connect() {
    const request = async ({ method, params = [] }) => (
      this.requests++,
      (this.faults[method] ?? this[method])(...params)
    );
    const storage = {
      getItem: (key) => this.#stored.get(key),
      setItem: (key, text) => this.#stored.set(key, text),
    };
    return connect({
      nodes: ["http://a.invalid"],
      genesisHash,
      wallet: { request },
      storage,
      l1: { bridge: BRIDGE, chainId: 5, timeout: TIMEOUT },
    });
  }

  /** Starts a deposit, and returns it once the wallet has had it for some seconds. */
  async deposit(client) {
    const outcome = (client ?? (await this.connect())).deposit(7n).catch((error) => error);
    await sleep(3000);
    if (!this.pool.length) throw await outcome;
    return { outcome };
  }

  /** Mines the oldest transaction, or a replacement of it, among other blocks. */
  mine(changes, blocks = 20) {
    const hash = changes ? uint(++this.#hashes, 32) : this.pool[0].hash;
    this.mined.push({
      index: this.mined.length,
      ...this.pool.shift(),
      ...changes,
      hash,
      block: this.head + 3,
    });
    this.head += blocks;
    return hash;
  }

  #logs({ to, from, index, value, hash, reverts, deposits }) {
    const topics = [
      toEventSelector("Sent(uint64,address,uint64,uint64)"),
      uint(index, 32),
      pad(from),
    ];
    const data = concat([uint(0, 32), uint(BigInt(value) / 10n ** 9n, 32)]);
    return (to === BRIDGE || deposits) && !reverts
      ? [{ address: BRIDGE, topics, data, transactionHash: hash }]
      : [];
  }

  eth_requestAccounts = () => [OWNER.address];
  eth_signTypedData_v4 = (_, json) => OWNER.signTypedData(JSON.parse(json));
  eth_chainId = () => "0x5";
  eth_getCode = () => "0x60";
  eth_estimateGas = () => "0x1";
  eth_blockNumber = () => numberToHex(this.head);
  eth_call = ({ data }) =>
    data === toFunctionSelector("genesis()")
      ? genesisHash
      : uint(Number(data === toFunctionSelector("isOpen()")), 32);
  eth_getTransactionCount = (_, at) =>
    numberToHex(this.mined.filter(({ block }) => !(block > at)).length);
  eth_getTransactionByHash = (hash) =>
    [...this.pool, ...this.mined].find((it) => it.hash === hash) ?? null;
  eth_getBlockByNumber = (at) => ({
    number: at === "finalized" ? numberToHex(this.finalized) : at,
    transactions: this.mined.filter(({ block }) => block === Number(at)),
  });
  eth_getLogs = ({ fromBlock, toBlock }) =>
    this.mined.filter(({ block }) => fromBlock <= block && block <= toBlock).flatMap(this.#logs);
  eth_getTransactionReceipt = (hash) => {
    const found = this.mined.find((it) => it.hash === hash);
    return found
      ? {
          transactionHash: hash,
          status: found.reverts ? "0x0" : "0x1",
          blockNumber: numberToHex(found.block),
          logs: this.#logs(found),
        }
      : null;
  };
  eth_sendTransaction = (sent) => {
    assert.equal(sent.chainId, "0x5");
    const hash = uint(++this.#hashes, 32);
    this.pool.push({ ...sent, input: sent.data, hash, nonce: numberToHex(this.mined.length) });
    return hash;
  };
}

const fails = () =>
  Promise.reject({
    code: -32603,
    message: "Internal JSON-RPC error.",
    data: { message: "too wide" },
  });

for (const [name, faults] of Object.entries({
  "at once": {},
  "without logs": { eth_getLogs: fails },
  "with lagging logs": { eth_getLogs: () => [] },
})) {
  test(`a speed-up is found ${name}`, async (t) => {
    const l1 = Object.assign(new World(t), { faults });
    const { outcome } = await l1.deposit();
    const transaction = l1.mine({});
    assert.deepEqual(await outcome, {
      index: 0n,
      transaction,
      refunded: false,
      height: 1n,
      proven: false,
    });
  });
}

for (const changes of [{ to: OWNER.address }, { reverts: true }, { input: "0x98b1e06a" }]) {
  test(`a replacement with ${Object.keys(changes)} fails without doubt`, async (t) => {
    const l1 = new World(t);
    const { outcome } = await l1.deposit();
    l1.mine(changes);
    const { code, inDoubt } = await outcome;
    assert.deepEqual([code, inDoubt, (await l1.connect()).pending()], ["reverted", false, []]);
  });
}

/** Lets a sponsor's transaction with these authorizations take the nonce of a deposit. */
async function sponsored(t, authorizationList, changes = { to: OWNER.address }) {
  const l1 = new World(t);
  const { outcome } = await l1.deposit();
  const transaction = l1.mine({ nonce: "0x63", input: "0x", authorizationList, ...changes });
  return { l1, outcome, transaction };
}

async function authorization(changes, signer = OWNER) {
  const signed = await signer.signAuthorization({
    address: BRIDGE,
    chainId: 5,
    nonce: 0,
    ...changes,
  });
  const { address, r, s, chainId, nonce, yParity } = signed;
  const numbers = Object.entries({ chainId, nonce, yParity }).map(([k, n]) => [k, numberToHex(n)]);
  return { address, r, s, ...Object.fromEntries(numbers) };
}

for (const chainId of [0, 5]) {
  test(`an authorization for chain ${chainId} cancels a deposit once it is final`, async (t) => {
    const { l1, outcome } = await sponsored(t, [await authorization({ chainId })]);
    const { inDoubt, pending } = await outcome;
    assert.ok(inDoubt);
    l1.finalized = l1.head;
    await assert.rejects((await l1.connect()).resume(pending), {
      code: "reverted",
      inDoubt: false,
    });
  });
}

test("invalid authorizations cancel nothing", async (t) => {
  const valid = await authorization();
  const { l1, outcome } = await sponsored(t, [
    await authorization({ chainId: 1 }),
    await authorization({ nonce: 1 }),
    await authorization({}, privateKeyToAccount(uint(2, 32))),
    { ...valid, r: "0x0" },
    { ...valid, yParity: numberToHex(27 + Number(valid.yParity)) },
    {
      ...valid,
      s: numberToHex(secp256k1.CURVE.n - BigInt(valid.s)),
      yParity: numberToHex(1 - Number(valid.yParity)),
    },
  ]);
  l1.finalized = l1.head;
  assert.ok((await outcome).inDoubt);
});

test("an authorization cancels nothing without proof that its block raised the nonce", async (t) => {
  const { l1, outcome } = await sponsored(t, [await authorization()]);
  l1.finalized = l1.head;
  l1.faults = { eth_getTransactionCount: (_, at) => (at < 103 ? fails() : "0x1") };
  assert.ok((await outcome).inDoubt);
});

test("a sponsor's deposit that follows a copy of its authorization is named", async (t) => {
  const authorizationList = [await authorization()];
  const { l1, outcome } = await sponsored(t, authorizationList);
  const late = { ...l1.mined[0], nonce: "0x64", deposits: true, authorizationList };
  const transaction = l1.mine(late);
  l1.finalized = l1.head;
  const error = await outcome;
  assert.deepEqual([error.inDoubt, error.transaction], [true, transaction]);
});

for (const nonce of ["0x0", "0x63"]) {
  test(`a deposit by the account's code, in a transaction with nonce ${nonce}, is named`, async (t) => {
    const changes = { to: OWNER.address, nonce, deposits: true };
    const { l1, outcome, transaction } = await sponsored(t, [await authorization()], changes);
    l1.finalized = l1.head;
    const error = await outcome;
    assert.deepEqual([error.inDoubt, error.transaction], [true, transaction]);
    assert.equal((await l1.connect()).pending().length, 1);
  });
}

for (const [name, faults] of Object.entries({
  "drops the transaction": {},
  "switches the network": { eth_chainId: () => "0x1" },
  "hides a switch": { eth_blockNumber: () => "0xfffffff", eth_getTransactionCount: () => "0x99" },
  "stops answering": { eth_getTransactionReceipt: () => NEVER },
  "omits the logs": {
    eth_getTransactionReceipt: (transactionHash) => ({
      transactionHash,
      blockNumber: "0x70",
      status: "0x1",
      logs: [],
    }),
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
  const lost = await client.deposit(7n).catch((error) => error);
  assert.equal(lost.message, "too wide");

  l1.faults = { eth_sendTransaction: (sent) => (l1.eth_sendTransaction(sent), NEVER) };
  const { pending } = await (await l1.deposit(client)).outcome;
  const transaction = l1.mine();
  assert.equal((await client.resume(pending)).transaction, transaction);
  await assert.rejects(client.resume(lost.pending), { inDoubt: true });
  client.forget(lost.pending);
  assert.deepEqual(client.pending(), []);
});

test("a refund is reported as one, also after a reorganization", async (t) => {
  const l1 = Object.assign(new World(t), { statuses: [] });
  const { outcome } = await l1.deposit();
  l1.mine();
  await sleep(5000);
  l1.mined[0].index = 1;
  l1.statuses = ["credited", "refunded"];
  const { index, refunded } = await outcome;
  assert.deepEqual([index, refunded], [1n, true]);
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

test("a dropped deposit does not take the credit of an equal one with its nonce", async (t) => {
  const l1 = new World(t);
  const { pending } = await (await l1.deposit()).outcome;
  l1.pool = [];
  const { outcome } = await l1.deposit();
  l1.mine();
  assert.equal((await outcome).index, 0n);
  await assert.rejects((await l1.connect()).resume(pending), { code: "reverted" });
});

for (const name of ["one nonce", "no hashes"]) {
  test(`of two equal deposits with ${name}, only the newer takes a replacement`, async (t) => {
    const l1 = new World(t);
    if (name === "no hashes")
      l1.faults = { eth_sendTransaction: (sent) => (l1.eth_sendTransaction(sent), NEVER) };
    const doubts = [await (await l1.deposit()).outcome, await (await l1.deposit()).outcome];
    const transaction = l1.mine({});
    const client = await l1.connect();
    const [older, newer] = await Promise.allSettled(doubts.map((it) => client.resume(it.pending)));
    assert.deepEqual([older.status, newer.value?.transaction], ["rejected", transaction]);
  });
}

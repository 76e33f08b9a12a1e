// Calls against model nodes in virtual time: what is signed, and how a doubt ends.
import assert from "node:assert/strict";
import { test } from "node:test";
import { uint } from "./bytes.js";
import { virtualTime } from "./clock.js";
import { block, genesis, genesisHash, proof } from "./forge.js";
import { connect, privateKeyToAccount, requestId } from "./hotshot.js";

const OWNER = privateKeyToAccount(uint(1, 32));
const LIFETIME = 600_000;
const INFO = {
  genesis,
  genesis_hash: genesisHash,
  calls: { type: "record", fields: [{ name: "text", type: "string" }] },
  tables: {},
};
const FIELDS = { text: "hi" };
const failure = (status, code, rest) => () => ({ status, code, message: code, ...rest });
const down = () => Promise.reject(new TypeError("fetch failed"));

/** Nodes a and b. Each answers a route by its own handler, or else by that of `both`. */
class World {
  a = {};
  b = {};
  both = { info: () => INFO, simulations: () => ({}), requests: () => ({ height: "3" }) };
  #stored = new Map();

  constructor(t) {
    this.clock = virtualTime(t);
    t.mock.method(console, "warn", () => {});
    t.mock.method(globalThis, "fetch", async (text) => {
      const url = new URL(text);
      const route = url.pathname.split("/")[2];
      const handler = this[url.host[0]][route] ?? this.both[route] ?? down;
      const json = await handler(Object.fromEntries(url.searchParams));
      return json instanceof Response ? json : Response.json(json, { status: json.status });
    });
  }

  connect(wallet = OWNER) {
    const storage = {
      getItem: (key) => this.#stored.get(key),
      setItem: (key, text) => this.#stored.set(key, text),
    };
    const nodes = ["http://a.invalid", "http://b.invalid"];
    return connect({ nodes, genesisHash, wallet, storage });
  }

  /** Makes the newest block one of this height and time. */
  prove = (height, time) => (this.both.proof = () => ({ proof: proof(block({ height, time })) }));

  /** Leaves a call in doubt, which is signed after block 5, and lets the clock pass its expiry. */
  async expired() {
    const client = await this.connect();
    this.prove(5, this.clock.now);
    await client.prove("0x");
    this.both.requests = down;
    const { request, inDoubt } = await client.call("", FIELDS).catch((error) => error);
    assert.ok(inDoubt);
    this.clock.now += LIFETIME;
    this.both.requests = failure(410, "expired", { in_doubt: true });
    this.prove(9, this.clock.now);
    return request;
  }
}

for (const [name, a, b, code] of [
  ["is not admitted", failure(422, "not_admitted"), failure(422, "not_admitted"), "not_admitted"],
  ["would be refused", failure(422, "refused"), failure(422, "refused"), "refused"],
  ["would throw", failure(422, "threw"), failure(422, "threw"), "threw"],
  ["the only node that is up refuses", down, failure(422, "threw"), "threw"],
  [
    "the only node that simulates refuses",
    failure(404, "no_simulations"),
    failure(422, "threw"),
    "threw",
  ],
  ["no node has time for", failure(429, "too_many_requests"), down, "too_many_requests"],
  ["reaches no node", down, down, "unavailable"],
]) {
  test(`a call that ${name} is not signed`, async (t) => {
    const world = new World(t);
    [world.a.simulations, world.b.simulations] = [a, b];
    const { call, pendingCalls } = await world.connect();
    await assert.rejects(call("", FIELDS, assert.fail), { code, inDoubt: false, hasRun: false });
    assert.deepEqual(pendingCalls(), []);
  });
}

const lagging = ({ consistency }) =>
  consistency === "linearizable" ? {} : failure(422, "threw")();
const postponing = failure(422, "refused", {
  message: "the state machine would postpone the transaction",
});
const downAtFirst =
  (asked = 0) =>
  () =>
    asked++ ? {} : down();

for (const [name, a, b] of [
  ["one node refuses it", failure(422, "not_admitted"), () => ({})],
  ["one node refuses it and the other is slow", failure(422, "threw"), downAtFirst()],
  ["the nodes lag", lagging, lagging],
  ["it would be postponed", postponing, postponing],
  ["simulations are off", failure(404, "no_simulations"), down],
]) {
  test(`a call is sent although ${name}`, async (t) => {
    const world = new World(t);
    [world.a.simulations, world.b.simulations] = [a, b];
    assert.equal((await (await world.connect()).call("", FIELDS)).height, 3n);
  });
}

test("a refusal has no names of Java classes", async (t) => {
  const world = new World(t);
  const message = "no: java.lang.ArithmeticException: too little";
  world.both.simulations = failure(422, "not_admitted", { message });
  await assert.rejects((await world.connect()).call("", FIELDS), { message: "no: too little" });
});

test("a call that has failed in a block says so, and is not kept", async (t) => {
  const world = new World(t);
  world.both.requests = failure(422, "threw", { in_doubt: false });
  const { call, pendingCalls } = await world.connect();
  await assert.rejects(call("", FIELDS), { code: "threw", inDoubt: false, hasRun: true });
  assert.deepEqual(pendingCalls(), []);
});

test("a call is kept for its account from the signature until its outcome", async (t) => {
  const world = new World(t);
  const [first, reloaded] = [await world.connect(), await world.connect()];
  const stranger = await world.connect(privateKeyToAccount(uint(2, 32)));
  const expires = new Date(world.clock.now + LIFETIME);
  const kept = [];
  world.both.requests = () => (kept.push(reloaded.pendingCalls()), down());
  const { request } = await first.call("", FIELDS).catch((error) => error);
  const expected = [{ request, call: { name: "", fields: FIELDS }, expires }];
  assert.deepEqual([kept[0], reloaded.pendingCalls()], [expected, expected]);
  assert.deepEqual(stranger.pendingCalls(), []);
  world.both.requests = () => ({ height: "7" });
  assert.equal((await reloaded.submit(request)).height, 7n);
  assert.deepEqual(first.pendingCalls(), []);
});

test("calls at once do not parse each other's entries, and another tab's still count", async (t) => {
  const world = new World(t);
  const [client, other] = [await world.connect(), await world.connect()];
  const requests = await Promise.all(Array.from({ length: 30 }, () => client.sign("x")));
  const { mock } = t.mock.method(JSON, "parse");
  await Promise.all(requests.map(client.submit));
  assert.equal(mock.calls.filter((it) => it.arguments[0].includes("request")).length, 0);

  world.both.requests = down;
  const { request } = await other.call("", FIELDS).catch((error) => error);
  assert.equal(client.pendingCalls()[0].request, request);
});

const past = (request, status) => ({
  calls: [{ id: requestId(request), status, height: "6", reason: "why", events: [] }],
});

test("an expired request that has run is found on any page of the history", async (t) => {
  const world = new World(t);
  const request = await world.expired();
  world.both.calls = ({ from }) =>
    from ? past(request, "done") : { calls: [], next: "7-0", oldest: "1" };
  const { submit, pendingCalls } = await world.connect();
  assert.equal((await submit(request)).height, 6n);
  assert.deepEqual(pendingCalls(), []);
  world.both.calls = () => past(request, "threw");
  await assert.rejects(submit(request), { inDoubt: false, hasRun: true, message: /: why$/ });
});

test("a request never runs if a proven block is later, and no earlier block has it", async (t) => {
  const world = new World(t);
  const request = await world.expired();
  const { submit, pendingCalls } = await world.connect();
  const nothingSince = (oldest) => (query) => {
    assert.equal(query.consistency, "at_least:9");
    return { calls: [], next: null, oldest };
  };
  const staysInDoubt = (why) => assert.rejects(submit(request), { inDoubt: true, request }, why);

  world.both.calls = nothingSince("7");
  await staysInDoubt("block 6 is pruned");
  world.both.calls = nothingSince("5");
  world.b.calls = down;
  await staysInDoubt("one of two nodes says so");
  world.b.calls = () => past(request, "done");
  await staysInDoubt("the nodes differ");
  delete world.b.calls;
  world.prove(9, pendingCalls()[0].expires.getTime() - 1);
  world.both.calls = () => ({ calls: [], next: null, oldest: "1" });
  await staysInDoubt("only this computer's clock has passed the expiry");

  world.prove(9, pendingCalls()[0].expires.getTime());
  world.both.calls = nothingSince("5");
  await assert.rejects(submit(request), { code: "expired", inDoubt: false, hasRun: false });
  assert.deepEqual(pendingCalls(), []);
});

test("an unreachable node and another chain are named", async (t) => {
  const world = new World(t);
  const { checkNodes } = await world.connect();
  const other = () => ({ ...INFO, genesis_hash: uint(1, 32) });
  world.a.info = other;
  await checkNodes();
  world.b.info = () => new Response("<h1>Bad Gateway</h1>", { status: 502 });
  await assert.rejects(checkNodes(), {
    code: "unavailable",
    message: "cannot reach the node at http://b.invalid (status 502 without JSON)",
  });
  world.b.info = other;
  await assert.rejects(checkNodes(), { code: "other_chain" });
});

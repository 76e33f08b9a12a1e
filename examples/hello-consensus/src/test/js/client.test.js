// The client against scripted nodes and a scripted wallet, in virtual time.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { concat, toFunctionSelector } from "viem";
import { decodeClaim } from "./bridge.js";
import { uint } from "./bytes.js";
import { virtualTime } from "./clock.js";
import { block, genesis, genesisHash, proof } from "./forge.js";
import { connect, privateKeyToAccount } from "./hotshot.js";
import { Nodes } from "./nodes.js";

const vectors = JSON.parse(readFileSync("wallet-vectors.json"));
const DOWN = undefined;
const REQUEST = "0x04";
const OWNER = privateKeyToAccount(uint(1, 32));
const INFO = { bridge: uint(2, 20), rules: 3 };

/** Connects to nodes a and b, which give these responses in turn, and are then down. */
async function script(t, responses, options) {
  const clock = virtualTime(t);
  const asked = [];
  const warnings = [];
  responses.unshift({
    genesis,
    calls: { type: "record", fields: [{ name: "to", type: "account" }] },
    tables: { t: { key: { type: "string" }, value: { type: "integer", min: "0", max: "9" } } },
  });
  t.mock.method(console, "warn", (message) => warnings.push(message));

  t.mock.method(globalThis, "fetch", async (url, { body, headers }) => {
    asked.push(
      `${new URL(url).host[0]} ${headers?.Authorization ?? body ?? decodeURIComponent(new URL(url).search)}`,
    );
    const json = responses.shift();
    if (json === DOWN) throw new TypeError("fetch failed");
    clock.now += json.millis ?? 0;
    return Response.json(json, { status: json.status });
  });
  const nodes = ["http://a.invalid", "http://b.invalid"];
  const rollup = await connect({ nodes, genesisHash, ...options });
  asked.length = 0;
  return { ...rollup, asked, warnings };
}

test("a node of another network is refused", (t) =>
  assert.rejects(script(t, [{ genesis }], { genesisHash: uint(1, 32) }), /another hash/));

test("a request in doubt is sent again unchanged, and the node that answers is kept", async (t) => {
  const failures = [DOWN, { status: 429 }, { status: 422, in_doubt: true }];
  const { submit, asked } = await script(t, [...failures, { height: "3" }, { height: "4" }]);
  assert.equal((await submit(REQUEST)).height, 3n);
  await submit("0x05");
  assert.deepEqual(asked, ["a 0x04", "b 0x04", "a 0x04", "b 0x04", "b 0x05"]);
});

test("a node that drops or is slow is left and reported, unless all are slow", async (t) => {
  const slow = { height: "3", millis: 14_000 };
  const { submit, asked, warnings } = await script(t, [DOWN, ...Array(7).fill(slow)]);
  for (let i = 0; i < 7; i++) await submit(REQUEST);
  assert.equal(asked.map((each) => each[0]).join(""), "abbbbbba");
  assert.equal(warnings.length, 2);
  assert.match(warnings[0], /^switching away from node http:..a.invalid: cannot reach/);
  assert.match(warnings[1], /^switching away from node http:..b.invalid: it took 14000 ms/);
});

test("one node can invent neither a credit nor a refund", async (t) => {
  const [credit, refund] = ["credited", "refunded"].map((outcome) => ({ outcome }));
  await script(t, [credit, refund, refund, DOWN, DOWN, credit, refund, refund]);
  const nodes = new Nodes({ nodes: ["http://a.invalid", "http://b.invalid"] });
  for (const expected of [undefined, undefined, "credited", "refunded"]) {
    const read = ({ outcome }) => ({ status: outcome, isSuccess: outcome.startsWith("c") });
    assert.equal((await nodes.poll("deposits", read))?.status, expected);
  }
});

test("only the word of two nodes ends the doubt", async (t) => {
  const expired = { status: 410, code: "expired", in_doubt: true };
  const refused = { status: 422, code: "refused", in_doubt: false };
  const { submit } = await script(t, [
    refused,
    { height: "3" },
    DOWN,
    refused,
    refused,
    expired,
    { status: 413 },
    refused,
  ]);
  assert.equal((await submit(REQUEST)).height, 3n);
  await assert.rejects(submit(REQUEST), { code: "refused", inDoubt: false });
  await assert.rejects(submit(REQUEST), { code: "expired", inDoubt: true, request: REQUEST });
  await assert.rejects(submit(REQUEST), { code: "unavailable", inDoubt: true, request: REQUEST });
});

test("an invalid, old or lower proof is replaced by the next node's", async (t) => {
  const at = (height, time = 1) => ({ proof: proof(block({ height, time })) });
  const { prove } = await script(t, [
    { proof: "0x01" },
    at(5),
    at(9, 0),
    at(6),
    at(5),
    at(7),
    at(7),
    at(7),
  ]);
  for (const height of [5n, 6n, 7n]) assert.equal((await prove("0x61")).height, height);
  await assert.rejects(prove("0x61", 8n), { code: "invalid_response", message: /below height 8/ });
});

test("all pages of a table are of one height", async (t) => {
  const page = (value, next) => ({ height: "8", rows: [{ key: "k", value }], next });
  const { rows, asked } = await script(t, [page("1", "0x6b"), page("2", null)]);
  const values = [];
  for await (const row of rows("t")) values.push(row.value);
  assert.deepEqual(values, [1n, 2n]);
  assert.match(asked[1], /consistency=at:8&from=0x6b$/);
});

test("a cursor must advance in the order of the table's keys", async (t) => {
  const keys = ["a/1", "a\0/1", "a b/1", "a%25/1", "a-/1", "a%2f/1", "a0/1", "a😀/1", "a\uffff/1"];
  const cursors = keys.map((key) => `0x${Buffer.from(`t/${key}`).toString("hex")}`);
  for (const order of ["ascending", "descending"]) {
    const [first, ...rest] = order === "ascending" ? cursors : cursors.toReversed();
    const pages = [...rest, first, first, first].map((next) => ({ height: "8", rows: [], next }));
    const { scan } = await script(t, pages);
    let from = first;
    for (const next of rest) assert.equal((from = (await scan("t", { order, from })).next), next);
    await assert.rejects(scan("t", { order, from }), /does not advance/);
  }
});

/** A wallet that records each transaction, and then fails with `code`. */
function wallet({
  chain = "0x1",
  bytecode = "0x60",
  code = 4001,
  signer = OWNER,
  ...changes
} = {}) {
  const views = Object.entries({ "genesis()": BigInt(genesisHash), "isOpen()": 1, ...changes });
  const sent = [];
  async function request({ method, params }) {
    if (method === "eth_sendTransaction") {
      sent.push(params[0]);
      throw Object.assign(new Error("failed"), { code });
    }
    if (method === "eth_signTypedData_v4") return signer.signTypedData(JSON.parse(params[1]));
    const view = views.find(([name]) => params?.[0]?.data?.startsWith(toFunctionSelector(name)));
    return {
      eth_requestAccounts: [OWNER.address],
      eth_blockNumber: "0x1",
      eth_getTransactionCount: "0x0",
      eth_chainId: chain,
      eth_getCode: bytecode,
      eth_estimateGas: "0x1",
      eth_call: uint(view?.[1] ?? 0, 32),
    }[method];
  }
  return { sent, wallet: { request }, l1: { bridge: uint(2, 20), chainId: 1 } };
}

test("deposits and claims have the calldata of the vectors", async (t) => {
  const options = wallet();
  const { deposit, claim } = await script(t, [INFO], options);
  const rejected = { code: "rejected", inDoubt: false };
  await assert.rejects(deposit(2n, undefined, vectors.deposit.data, { raw: true }), rejected);
  await assert.rejects(claim(decodeClaim(vectors.claim.encoded)), rejected);
  assert.deepEqual(
    options.sent.map(({ data, value }) => [data, BigInt(value)]),
    [
      [vectors.deposit.calldata, 2_000_000_000n],
      [vectors.claim.calldata, 0n],
    ],
  );
});

test("recipients at which a withdrawal would be lost are refused", async (t) => {
  const {
    bridge,
    lightClient: light,
    stakeTable: table,
    accounts,
  } = JSON.parse(readFileSync("account-vectors.json"));
  const [foreignTable, contract, account, unreadable] = [..."def1"].map(
    (digit) => `0x${digit.repeat(40)}`,
  );
  const ofBridge = wallet({ "lightClient()": BigInt(light) }).wallet;
  async function request(call) {
    const { to = bridge, data } = call.params?.[0] ?? {};
    if (to === bridge) return ofBridge.request(call);
    if (to === account) return "0x";
    if (to === contract) throw { code: -32603, data: { message: "execution reverted" } };
    if (to === unreadable) throw { code: 4900, message: "disconnected" };
    if (data === toFunctionSelector("nextSeal()")) return uint(1, 64);
    return uint(to === table ? BigInt(light) : 1, 32);
  }
  const options = { wallet: { request }, l1: { bridge, chainId: 1 } };
  const { checkRecipient, checkAccount, call } = await script(t, [], options);
  for (const { text, refusal } of accounts) {
    if (refusal) await assert.rejects(call("", { to: text }), new RegExp(refusal), text);
    else assert.equal(await checkAccount(text), text.toLowerCase());
  }
  for (const [to, reason] of [
    [uint(0, 20), /zero address/],
    [uint(65_535, 20), /precompiled/],
    [bridge.replaceAll("b", "B"), /is the bridge/],
    [light, /is the light client/],
    [table, /is the stake table/],
    [uint(1, 32), /40 hex digits/],
    [unreadable, { code: "wallet" }],
  ]) {
    await assert.rejects(checkRecipient(to), reason);
  }
  for (const to of [foreignTable, contract, account, uint(65_536, 20)]) {
    assert.equal(await checkRecipient(to), to);
  }
});

test("claims are listed by amount, without those of others or repeated ones", async (t) => {
  const page = (index, to = BigInt(OWNER.address)) => ({
    claims: [{ encoded: concat([uint(index, 8), uint(to, 20), uint(index, 8), uint(0, 20)]) }],
  });
  const { claims } = await script(
    t,
    [page(2, 9), page(3), page(3), page(7), { claims: [] }],
    wallet(),
  );
  const indices = [];
  for await (const { index } of claims()) indices.push(index);
  assert.deepEqual(indices, [7n, 3n]);
});

test("a deposit that the wallet may have sent is in doubt, and is not repeated", async (t) => {
  const options = wallet({ code: -32603 });
  await assert.rejects((await script(t, [INFO], options)).deposit(1n), { inDoubt: true });
  assert.equal(options.sent.length, 1);
});

for (const [change, code] of [
  [{ chain: "0x2" }, "wrong_chain"],
  [{ signer: { signTypedData: privateKeyToAccount(uint(2, 32)).signTypedData } }, "cannot_sign"],
  [{ bytecode: "0x" }, "wrong_bridge"],
  [{ "genesis()": 1 }, "wrong_bridge"],
  [{ "isOpen()": 0 }, "bridge_closed"],
  [{ "overdue()": 1 }, "bridge_closed"],
  [{ "lagOverEscapeHatchThreshold(uint256)": 1 }, "bridge_closed"],
]) {
  test(`no ether is sent with ${JSON.stringify(change)}`, async (t) => {
    const options = wallet(change);
    await assert.rejects((await script(t, [INFO], options)).deposit(1n), { code, inDoubt: false });
    assert.deepEqual(options.sent, []);
  });
}

test("no ether is sent unless a node follows the bridge and accepts the account", async (t) => {
  const infos = [
    { ...INFO, rules: 2 },
    { ...INFO, bridge: uint(3, 20) },
  ];
  await assert.rejects((await script(t, infos, wallet())).deposit(1n), /rules version 3/);
});

test("no ether is sent for an account that cannot spend it", async (t) => {
  const options = wallet();
  const { deposit } = await script(t, [INFO, INFO, INFO], options);
  for (const data of [uint(0, 20), uint(BigInt(OWNER.address), 32), `0x${"5a".repeat(20)}`]) {
    await assert.rejects(deposit(1n, undefined, data), /would be lost/);
  }
  assert.deepEqual(options.sent, []);
});

test("a token leaves this machine only over HTTPS", () => {
  const withToken = (url) => () => new Nodes({ nodes: [url], tokens: { [url]: "secret" } });
  for (const host of [
    "a.localhost",
    "localhost.invalid",
    "127.0.0.1.invalid",
    "192.0.2.1",
    "[::]",
  ]) {
    assert.throws(withToken(`http://${host}`), /unencrypted.*allowPlainText/);
    assert.doesNotThrow(withToken(`https://${host}`));
  }
  for (const host of ["localhost", "LOCALHOST:9", "127.1.2.3", "[0::1]:9"]) {
    assert.doesNotThrow(withToken(`http://${host}`));
  }
});

test("one of four nodes cannot invent a success, and a token goes only to its node", async (t) => {
  const nodes = [..."abcd"].map((name) => `http://${name}.invalid`);
  const responses = ["9x", "3x", "3y", "3y"].map(([height, result]) => ({ height, result }));
  const { submit, asked } = await script(t, responses, {
    nodes,
    tokens: { [`${nodes[1]}/`]: "secret" },
    allowPlainText: true,
  });
  assert.equal((await submit(REQUEST)).result, "y");
  assert.deepEqual(asked, ["a 0x04", "b Bearer secret", "c 0x04", "d 0x04"]);
});

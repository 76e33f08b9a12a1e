// The client against scripted nodes, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { uint } from "./bytes.js";
import { virtualTime } from "./clock.js";
import { block, genesis, genesisHash, proof } from "./forge.js";
import { connect } from "./hotshot.js";
import { Nodes } from "./nodes.js";

const DOWN = undefined;
const REQUEST = "0x04";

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

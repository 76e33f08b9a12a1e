import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { TypedDataUtils } from "@metamask/eth-sig-util";
import { secp256k1 } from "@noble/curves/secp256k1";
import { concat, parseSignature, toHex } from "viem";
import { bytesToHex, hashTypedData, hexToBytes, hexToString } from "viem";
import { Verifier, encodeRequest, privateKeyToAccount, requestId, typedData } from "./hotshot.js";
import { decode, encode, keyText, otherSpellings, storeKey } from "./typed.js";

const vectors = JSON.parse(readFileSync("wallet-vectors.json"));
const { genesis, genesisHash } = vectors;
const verify = ({ encoded, key }) => new Verifier(genesis, genesisHash).verify(encoded, key);

test("a request has the bytes of the vector, whichever form v has", async () => {
  const { secret, client, call, sequence, expiry, signed, encoded } = vectors.ethereum;
  const message = { account: client, call, sequence: BigInt(sequence), expiry: BigInt(expiry) };
  const data = typedData(genesisHash, message);
  assert.equal(hashTypedData(data), signed);
  assert.equal(
    bytesToHex(TypedDataUtils.eip712Hash(JSON.parse(JSON.stringify(data)), "V4")),
    signed,
  );
  for (const each of [vectors.ethereum, vectors.ed25519])
    assert.equal(requestId(each.encoded), each.id);
  const signature = await privateKeyToAccount(secret).signTypedData(data);
  assert.equal(encodeRequest(message, signature), encoded);
  const { r, s, yParity } = parseSignature(signature);
  const high = concat([r, toHex(secp256k1.CURVE.n - BigInt(s)), toHex(28 - yParity)]);
  assert.equal(encodeRequest(message, high), encoded);
  assert.equal(
    encodeRequest(message, signature.replace(/1b$/, "00").replace(/1c$/, "01")),
    encoded,
  );
});

test("the valid proofs give their values, and the invalid ones are refused", () => {
  assert.ok(vectors.proofs.length > 0 && vectors.invalidProofs.length > 0);
  for (const vector of vectors.proofs) {
    const { value, height } = verify(vector);
    assert.deepEqual([value, `${height}`], [vector.value ?? null, vector.height], vector.name);
  }
  for (const vector of vectors.invalidProofs) {
    assert.throws(() => verify(vector), { name: "Error" }, vector.name);
  }
});

test("a proof with a changed bit, or cut short, is refused with a reason", () => {
  const stride = Number(process.env.STRIDE ?? 397);
  for (const [n, { name, key, encoded }] of vectors.proofs.entries()) {
    for (let i = (n * 53) % stride; i < encoded.length / 2 - 1; i += stride) {
      const bytes = hexToBytes(encoded);
      bytes[i] ^= 1 << (i % 8);
      for (const broken of [bytes, bytes.subarray(0, i)]) {
        assert.throws(
          () => verify({ key, encoded: bytesToHex(broken) }),
          { name: "Error" },
          `${name}, byte ${i}`,
        );
      }
    }
  }
});

const integer = { type: "integer", min: "-9", max: "500" };
const record = (fields) => ({
  type: "record",
  fields: Object.entries(fields).map(([name, type]) => ({ name, ...type })),
});
const side = { type: "enum", cases: [{ name: "BUY" }] };

test("values have the encoding of the specification, and others say what is allowed", () => {
  const [to, text, on, data] = ["account", "string", "boolean", "bytes"].map((type) => ({ type }));
  const all = record({ to, text, on, data, side, list: { type: "list", item: integer } });
  const schema = { type: "union", cases: [{ name: "All", ...all }] };
  const All = {
    list: [-9n, 500n],
    side: "BUY",
    to: `0x${"ab".repeat(20)}`,
    text: '"\\\né😀~',
    on: true,
    data: "0xff",
  };
  const json = encode(schema, { All: { ...All, data: "0xFF" } }, "it");
  const escaped = "\\u0022\\u005c\\u000a\\u00e9\\ud83d\\ude00~";
  assert.equal(
    json,
    `{"All":{"to":"${All.to}","text":"${escaped}","on":true,"data":"0xff","side":"BUY","list":["-9","500"]}}`,
  );
  assert.deepEqual(decode(schema, JSON.parse(json)), { All });
  assert.throws(() => encode(schema, { None: {} }, "it"), /it must be one of All/);
  for (const [change, reason] of [
    [{ list: [501n] }, /list\[0\] must be from -9 to 500/],
    [{ list: [1] }, /bigint/],
    [{ to: "0x12" }, /40 or 64/],
    [{ text: "\ud83d" }, /well-formed/],
    [{ side: "buy" }, /one of BUY/],
    [{ extra: 1n }, /All must be \{to, text/],
  ]) {
    assert.throws(() => encode(schema, { All: { ...All, ...change } }, "it"), reason);
  }
});

test("decimals, dates, UUIDs and maps have the encoding of the specification", () => {
  const [date, uuid, string, account] = ["date", "uuid", "string", "account"].map((type) => ({
    type,
  }));
  const decimal = { type: "decimal", positive: false };
  const map = (key) => ({ type: "map", key, item: decimal });
  const of = (...keys) => new Map(keys.map((key) => [key, "1"]));
  const id = "f81d4fae-7dec-11d0-a765-00a0c91e6bf6";
  const schema = record({ id: uuid, due: date, lines: map(string) });
  const lines = new Map(Object.entries({ tea: "19.9", milk: "100" }));
  const json = `{"id":"${id}","due":"2030-01-31","lines":[["milk","100"],["tea","19.9"]]}`;
  assert.equal(encode(schema, { id, due: "2030-01-31", lines }, "it"), json);
  assert.deepEqual(decode(schema, JSON.parse(json)), { id, due: "2030-01-31", lines });

  const texts = ["19.90", "100.0", "-0.0", "-0.50", "0"].map((it) => encode(decimal, it, "it"));
  assert.deepEqual(texts, ['"19.9"', '"100"', '"0"', '"-0.5"', '"0"']);
  const order = (key, ...all) => [
    ...decode(map(key), JSON.parse(encode(map(key), of(...all), "it"))).keys(),
  ];
  assert.deepEqual(order(integer, 10n, -1n, 9n, -9n), [-9n, -1n, 9n, 10n]);
  assert.deepEqual(order(string, "é", "a/", "a.", "a"), ["a", "a.", "a/", "é"]);
  const [accounts, owner] = [new Set(), `0x${"ab".repeat(20)}`];
  encode(map(account), of(owner), "it", accounts);
  assert.deepEqual([...accounts], [owner]);

  for (const [type, ...values] of [
    [decimal, 1.5, "1e3", "01", "1.", ".5", "9".repeat(79), `0.${"1".repeat(79)}`],
    [{ ...decimal, positive: true }, "0", "-0.0", "-0.5"],
    [date, "2030-02-30", "2030-13-01", "2030-1-1", new Date(0)],
    [uuid, id.toUpperCase(), "1-1-1-1-1"],
    [map(account), {}, of(owner, `0x${"AB".repeat(20)}`)],
  ]) {
    for (const value of values) assert.throws(() => encode(type, value, "it"), /it must be/);
  }
  assert.throws(() => decode(map(string), [["a"]]), /must be a Map/);
});

test("a node's schema cannot change which key is proved", () => {
  const key = (...rest) => hexToString(storeKey("t", ...rest));
  const order = { side: "BUY", price: 500n, rank: -2n };
  assert.equal(
    key(record({ side, price: integer, rank: integer }), order),
    "t/BUY/0000000000000000500/-9223372036854775806",
  );
  assert.equal(key({ type: "string" }, "5%/é"), "t/5%25%2fé");
  assert.throws(() => key(record({ side, rank: integer, price: integer }), order), /order/);
  assert.throws(() => key({ type: "string" }, 5n), /text/);
  const large = { type: "uint256", min: "0" };
  assert.equal(key(large, 5n), key(integer, 5n));
  assert.equal(key(large, 2n ** 63n), `t/~${"0".repeat(59)}9223372036854775808`);
  assert.equal(key({ type: "instant" }, new Date(0)), "t/1970-01-01T00:00:00.000Z");
  assert.equal(keyText(record({ side, price: integer }), { side: "BUY" }), "BUY/");

  const address = `0x${"aB".repeat(20)}`;
  assert.equal(key({ type: "account" }, address), `t/${address.toLowerCase()}`);
  assert.equal(key({ type: "string" }, "0xCAFE"), "t/0xCAFE");
  const others = (type) => otherSpellings("t", { type }, address).map((it) => hexToString(it));
  assert.deepEqual(["account", "string"].map(others), [
    [`t/${address}`],
    [`t/${address.toLowerCase()}`],
  ]);
});

// One fuzz target for each decoder. FUZZ_SEED and FUZZ_RUNS choose the inputs.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as fc from "fast-check";
import { bytesToHex, concat, hexToBytes, size, stringToHex } from "viem";
import { decodeClaim } from "./abi.js";
import { hash, uint } from "./bytes.js";
import * as forge from "./forge.js";
import { RollupError, Verifier, connect } from "./hotshot.js";
import { Journal } from "./journal.js";
import { decode, encode } from "./typed.js";

const vectors = JSON.parse(readFileSync("wallet-vectors.json"));
const { FUZZ_SEED = 1, FUZZ_RUNS = 100 } = process.env;
fc.configureGlobal({ seed: Number(FUZZ_SEED), numRuns: Number(FUZZ_RUNS) });
console.log(`seed ${FUZZ_SEED}`);

/** Copies of an encoding in which bytes are replaced, removed or inserted. */
function damaged(encoded) {
  const edit = fc.tuple(
    fc.noBias(fc.nat(size(encoded))),
    fc.uint8Array({ maxLength: 8 }),
    fc.option(fc.nat(100), { freq: 2 }),
  );
  return fc.array(edit, { minLength: 1, maxLength: 3 }).map((edits) => {
    const bytes = [...hexToBytes(encoded)];
    edits.forEach(([at, added, removed]) => bytes.splice(at, removed ?? added.length, ...added));
    return bytesToHex(Uint8Array.from(bytes));
  });
}

/** Copies of JSON in which any part may be missing, or be any other JSON. */
function garbled(json) {
  const part = ([name, value]) => [name, garbled(value)];
  const arbitrary = Array.isArray(json)
    ? fc.tuple(...json.map(garbled))
    : typeof json === "object"
      ? fc.record(Object.fromEntries(Object.entries(json).map(part)))
      : fc.constant(json);
  return fc.oneof(
    { arbitrary, weight: 60 },
    fc.jsonValue(),
    fc.constantFrom(undefined, { toString: 1 }),
  );
}

/** Returns null if the decoder refuses with a reason. A TypeError or the like is a fault. */
function decoded(decoder) {
  try {
    return decoder();
  } catch (error) {
    if (error.name !== "Error") throw error;
    return null;
  }
}

test("only the original proof is accepted", () => {
  const inputs = fc.oneof(
    ...vectors.proofs.map((it) => fc.tuple(fc.constant(it), damaged(it.encoded))),
  );
  fc.assert(
    fc.property(inputs, ([{ key, encoded }, input]) => {
      const verifier = new Verifier(vectors.genesis, vectors.genesisHash);
      assert.equal(decoded(() => verifier.verify(input, key)) !== null, input === encoded);
    }),
  );
});

test("no other genesis accepts a proof", () => {
  const [{ key, encoded }] = vectors.proofs;
  fc.assert(
    fc.property(damaged(vectors.genesis), (input) => {
      const proven = decoded(() =>
        new Verifier(input, hash("genesis", input)).verify(encoded, key),
      );
      assert.equal(proven !== null, input === vectors.genesis);
    }),
  );
});

test("a claim encodes to the same bytes", () => {
  fc.assert(
    fc.property(damaged(vectors.claim.encoded), (input) => {
      const claim = decoded(() => decodeClaim(input));
      if (!claim) return;
      const { withdrawal, count, path } = claim;
      assert.equal(concat([withdrawal, uint(count, 8), uint(size(path) / 32, 4), path]), input);
    }),
  );
});

const integer = { type: "integer", min: "-9", max: "500" };
const schema = {
  type: "record",
  fields: [
    { name: "text", type: "string" },
    { name: "list", type: "list", item: integer },
    { name: "amount", type: "uint256", min: "0" },
    { name: "until", type: "optional", item: { type: "instant" } },
  ],
};
const value = {
  text: "é",
  list: ["-9", "500"],
  amount: `${2n ** 255n}`,
  until: new Date(0).toJSON(),
};

test("a typed value encodes to the same JSON", () => {
  fc.assert(
    fc.property(garbled(value), (json) => {
      const text = JSON.stringify(json ?? null);
      const typed = decoded(() => decode(schema, JSON.parse(text)));
      if (typed !== null)
        assert.deepEqual(JSON.parse(encode(schema, typed, "it")), JSON.parse(text));
    }),
  );
});

test("whatever a node responds, the caller gets a result or a reason", async (t) => {
  const { genesis, genesisHash, block, proof } = forge;
  const entry = { key: stringToHex("\0t/k"), value: stringToHex(JSON.stringify(value)) };
  const responses = garbled({
    info: {
      genesis,
      tables: { t: { key: { type: "string" }, value: schema } },
      calls: schema,
      events: { e: schema },
      queries: { q: { args: integer, answer: schema } },
    },
    queries: { height: "5", value },
    calls: {
      height: "5",
      oldest: "1",
      calls: [
        {
          id: "0x01",
          account: "0x02",
          data: entry.value,
          height: "5",
          timestamp: "1",
          sequence: "1",
          status: "done",
          events: [{ type: "e", data: entry.value }],
        },
      ],
    },
    proof: { proof: proof(block(entry)) },
    tables: { height: "5", rows: [{ key: "k", value }] },
    requests: { code: "refused", message: "no", in_doubt: false },
  });
  const fetch = t.mock.method(globalThis, "fetch");
  t.mock.method(Date, "now", () => 0);
  const requireReason = (error) => {
    if (error instanceof RollupError ? typeof error.code !== "string" : error.name !== "Error")
      throw error;
  };
  await fc.assert(
    fc.asyncProperty(responses, async (all) => {
      fetch.mock.mockImplementation(async (url, { body }) =>
        Response.json(all[new URL(url).pathname.split("/")[2]], { status: body ? 422 : 200 }),
      );
      const rollup = await connect({ nodes: ["http://a.invalid"], genesisHash, timeout: 0 }).catch(
        requireReason,
      );
      await rollup?.get("t", "k").catch(requireReason);
      await rollup?.rows("t").next().catch(requireReason);
      await rollup?.query("q", 1n).catch(requireReason);
      await rollup?.history("0x02").catch(requireReason);
      await rollup?.submit("0x04").catch(requireReason);
    }),
  );
});

test("whatever the storage holds, the journal keeps a new entry", () => {
  const sent = {
    id: "a",
    gwei: "1",
    input: "0x",
    block: 1,
    leastNonce: 0,
    hash: "0x01",
    others: [],
  };
  fc.assert(
    fc.property(garbled([sent, { ...sent, id: "b" }]), (json) => {
      let text = JSON.stringify(json);
      const journal = new Journal("", { getItem: () => text, setItem: (_, next) => (text = next) });
      journal.remove("a");
      journal.add(sent);
      assert.deepEqual(journal.list().at(-1), sent);
      assert.ok(journal.list().every(({ gwei }) => BigInt(gwei) >= 0n));
    }),
  );
});

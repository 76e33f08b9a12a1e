import assert from "node:assert/strict";
import { test } from "node:test";
import { ed25519 } from "@noble/curves/ed25519";
import { concat, sha256 } from "viem";
import { uint } from "./bytes.js";
import { COMMITTEES, block, child, closing, commit, end, proof } from "./forge.js";
import { LIMITS, genesis, genesisHash } from "./forge.js";
import { Verifier } from "./proofs.js";

const next = COMMITTEES[1];
const first = block();
const between = child(first);
const ending = block({ height: 7, view: 7, parent: between.id, next });
const ends = [end(ending)];
const second = block({ epoch: 2, height: 9, view: 9 });
const rival = block({ value: "0x02" });
// Of depth 2, with only slot 7 filled.
const branch = block({ node: concat(["0x01000000020000000080", sha256(first.node), uint(3, 8)]) });
const COMMIT = { type: 8 };

/** Gives the proofs to one verifier, and returns the last value. */
function verify(...proofs) {
  const verifier = new Verifier(genesis, genesisHash);
  return proofs.map((each) => verifier.verify(each, "0x61").value).at(-1);
}

const certified = (leaf, votes) => proof(first, [], commit([first], leaf, votes));
const endingIn = (...rest) => proof(rest[0], [end(...rest)], "0x");

test("each form of finality is accepted", () => {
  assert.equal(verify(proof({ ...branch, path: [branch.node, first.node] })), "0x01");
  const linked = proof(first, ends, between.bytes);
  const committed = proof(second, [], commit([second], second, COMMIT));
  assert.equal(
    verify(proof(first), endingIn(ending), linked, proof(second, ends), committed),
    "0x01",
  );
});

test("a proof that members have signed is refused if it breaks any rule", () => {
  const later = block({ epoch: 2, height: 9, view: 9, next, version: 3 });
  const lower = block({ epoch: 2, height: 9, view: 9, next: [1], version: 1 });
  for (const [reason, ...proofs] of [
    [/not a quorum/, certified(between, { signers: 0b101 })], // exactly two thirds
    [/not a member/, certified(between, { signers: 0b1110 })],
    [/signature is invalid/, certified(between, COMMIT)],
    [/signature is invalid/, certified(between, { version: 2 })],
    [/cannot have commit votes/, certified(first, COMMIT)],
    [
      /cannot have commit votes/,
      proof(second, ends, commit([second, closing(second)], closing(second), COMMIT)),
    ],
    [/views are not consecutive/, certified(child(first, { view: 7 }))],
    [/not a chain/, certified(child(rival))],
    [/not a chain/, certified(child(first, { height: 7 }))],
    [/several epochs/, certified(child(first, { epoch: 2 }))],
    [/of another block/, proof(rival, [], commit([first], between))],
    [/header is of another leaf/, proof({ ...rival, bytes: first.bytes })],
    [/another state/, proof({ ...first, node: rival.node })],
    [/not on the key's path/, proof({ ...branch, path: [branch.node, rival.node] })],
    [/not on the key's path/, proof({ ...first, path: [first.node, first.node] })],
    [/path is incomplete/, proof(branch)],
    [/migration/, proof(block({ key: "0x04", value: "0x03010000000000000002" }))],
    [/lacks the end of the block's epoch/, proof(ending)],
    [/lacks the end of the block's epoch/, endingIn(ending), proof(rival)],
    [/lacks the end of an earlier epoch/, endingIn(later)],
    [/lacks a known end/, endingIn(ending), endingIn(later), endingIn(ending)],
    [/not a chain/, proof(rival, ends, between.bytes)],
    [/not a chain/, proof(block({ height: 7, view: 7 }), ends, "0x")],
    [/precedes its epoch/, endingIn(ending), proof(block({ epoch: 2, view: 9 }))],
    [/precedes its epoch/, endingIn(ending), proof(block({ epoch: 2, height: 9 }))],
    [/ends are not consecutive/, proof(second, [...ends, ...ends])],
    [/ends no epoch/, endingIn(first)],
    [/ends no epoch/, endingIn(ending, child(ending))],
    [/not a quorum/, endingIn(ending), endingIn(ending, closing(ending), { signers: 1 })],
    [/two different ends/, endingIn(ending), endingIn(block({ next }))],
    [/changes nothing/, endingIn(block({ next: COMMITTEES[0], version: 1 }))],
    [/lowers/, endingIn(ending), endingIn(lower)],
    [/newer client/, proof(second, [end(block({ next, version: 5 }))])],
    [/bytes follow/, `${proof(first)}00`],
    [/truncated/, "0x01ffffffff"],
  ]) {
    assert.throws(() => verify(...proofs), reason, `expected ${reason}`);
  }
});

test("each block is held to the limits of its epoch, which only rise, from version 4 on", () => {
  const V4 = { version: 4 };
  const raised = { bytes: 8192, transactions: 20 };
  const toV4 = end(block({ next, ...V4 }));
  const raising = (raise, size) => {
    const last = block({ epoch: 2, height: 9, view: 9, next, raise, size, ...V4 });
    return [toV4, end(last, closing(last), V4)];
  };
  const sized = (size, known) => {
    const of = block({ epoch: known.length + 1, height: 20, view: 20, size });
    return proof(of, known, commit([of], child(of), V4));
  };
  assert.equal(verify(sized(LIMITS, [toV4]), sized(raised, raising(raised))), "0x01");
  for (const [reason, forged] of [
    [/exceeds the limits/, sized({ bytes: 4097 }, [toV4])],
    [/exceeds the limits/, sized({ transactions: 11 }, [toV4])],
    [/exceeds the limits/, sized({ bytes: 8193 }, raising(raised))],
    [/exceeds the limits/, sized({}, raising(raised, { bytes: 4096 }))], // with its declaration
    [/do not rise/, sized({}, raising(LIMITS))],
    [/do not rise/, sized({}, raising({ bytes: 8192, transactions: 9 }))],
    [/ceiling/, sized({}, raising({ ...raised, bytes: (16 << 20) + 1 }))],
    [/ceiling/, sized({}, raising({ ...raised, transactions: 1_000_001 }))],
    [/before protocol version 4/, sized({}, [end(block({ next, raise: raised, ...V4 }))])],
  ]) {
    assert.throws(() => verify(forged), reason, `expected ${reason}`);
  }
});

test("signatures are verified once for a block, and never count for another", (t) => {
  const { mock } = t.mock.method(ed25519, "verify");
  verify(proof(first));
  const signers = mock.callCount();
  verify(proof(first), proof(first), proof(first));
  assert.deepEqual([signers > 0, mock.callCount()], [true, 2 * signers]);

  const signaturesOf = (leaf) => commit([leaf], child(leaf)).slice(-128 * signers);
  const forged = proof(rival).replace(signaturesOf(rival), signaturesOf(first));
  assert.throws(() => verify(proof(first), forged), /signature is invalid/);
});

test("with a checkpoint, former members neither prove anything nor block the real chain", () => {
  const verifier = new Verifier(genesis, genesisHash, `7:${ending.id}`);
  for (const forged of [proof(first), proof(second, [end(block({ next }))])]) {
    assert.throws(() => verifier.verify(forged, "0x61"), /do not reach the checkpoint/);
  }
  assert.equal(verifier.verify(proof(second, ends), "0x61").value, "0x01");
  assert.throws(() => verifier.verify(proof(first), "0x61"), /lacks the end/);
});

// Builds proofs with the members' own keys, so that a test can break one rule at a time.
import { ed25519 } from "@noble/curves/ed25519";
import { bytesToHex, concat, hexToBytes, sha256, zeroHash } from "viem";
import { hash, tagged, uint, withLength } from "./bytes.js";

const list = (items) => concat([uint(items.length, 4), ...items]);
const secret = (id) => new Uint8Array(32).fill(id);
const member = (id) =>
  concat([withLength(bytesToHex(ed25519.getPublicKey(secret(id)))), uint(id, 8)]);

/** The members of epoch 1, and of all later ones. Each has its id as its stake. */
export const COMMITTEES = [
  [1, 2, 3],
  [4, 5, 6],
];
/** The limits of epoch 1. */
export const LIMITS = { bytes: 4096, transactions: 10 };
export const genesis = concat([
  uint(7, 8),
  list(COMMITTEES[0].map(member)),
  uint(LIMITS.transactions, 4),
  uint(LIMITS.bytes, 4),
  uint(0, 6),
]);
export const genesisHash = hash("genesis", genesis);

export function leaf(fields) {
  const { view, epoch, height, parent, header } = fields;
  const bytes = concat([
    uint(view, 8),
    uint(epoch, 8),
    uint(height, 8),
    parent,
    hash("header", header),
  ]);
  return { ...fields, bytes, id: hash("leaf", bytes) };
}

export const child = (of, changes) =>
  leaf({ ...of, view: of.view + 1, height: of.height + 1, parent: of.id, ...changes });

export const closing = (of, changes) => child(of, { header: uint(0, 116), ...changes });

const sizes = ({ bytes = 0, transactions = 0 }) => concat([uint(bytes, 4), uint(transactions, 4)]);

/**
 * A block whose state has one entry. `next` is a committee, `version` its protocol, and `raise` its
 * limits.
 */
export function block({
  key = "0x0061",
  value = "0x01",
  time = 0,
  next,
  version = 2,
  raise,
  size = {},
  ...rest
} = {}) {
  const node = rest.node ?? concat(["0x00", withLength(key), withLength(value)]);
  const state = hash("state", sha256(node), uint(3, 8));
  const members = next?.map((id, i) =>
    concat([member(id), withLength(raise && i === 0 ? sizes(raise) : "0x")]),
  );
  const scheme = raise ? "0x01" : "0x00";
  const tail = next ? ["0x80000000", uint(version, 4), scheme, list(members)] : [uint(0, 4)];
  const header = concat([zeroHash, sizes(size), zeroHash, uint(time, 8), state, ...tail]);
  return leaf({ view: 5, epoch: 1, height: 5, parent: zeroHash, header, node, ...rest });
}

function certificate({ id, view, epoch }, { signers = 0b110, type = 2, version = epoch } = {}) {
  const domain = [uint(version, 4), uint(7, 8), genesisHash];
  const statement = tagged(
    "statement",
    ...domain,
    uint(type, 1),
    uint(epoch, 8),
    uint(view, 8),
    id,
  );
  const signatures = COMMITTEES[Math.min(epoch, 2) - 1]
    .filter((_, i) => (signers >> i) & 1)
    .map((signer) => bytesToHex(ed25519.sign(hexToBytes(statement), secret(signer))));
  const votes = [uint(signers, 1), concat(signatures)].map(withLength);
  return concat([id, uint(view, 8), uint(epoch, 8), ...votes]);
}

export const commit = (chain, certified, votes) =>
  concat([list(chain.map((each) => each.bytes)), certified.bytes, certificate(certified, votes)]);

export const end = (of, last = closing(of), votes) =>
  concat([of.bytes, of.header, list([last.bytes]), certificate(last, votes)]);

export function proof(of, ends = [], finality = commit([of], child(of))) {
  const [path, regime] = [of.path ?? [of.node], [of.node]];
  const state = [uint(3, 8), list(path.map(withLength)), list(regime.map(withLength))];
  return concat(["0x01", list(ends.map(withLength)), of.bytes, of.header, finality, ...state]);
}

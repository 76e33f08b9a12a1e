// Verifies certified proofs of state, as in doc/spec/wallets.md.
import { ed25519 } from "@noble/curves/ed25519";
import { concat, hexToBytes, sha256, size as sizeOf, zeroHash } from "viem";
import { Reader, check, hash, hex, tagged, uint } from "./bytes.js";

/** @import { Hex } from "viem" */
/** @typedef {ReturnType<typeof readLeaf>} Leaf */
/** @typedef {{ bytes: number, transactions: number }} Limits */
/** @typedef {{ version: number, scheme: number, members: { key: Hex, stake: bigint }[], limits: Limits }} Epoch */

const VOTE = 2;
const COMMIT_VOTE = 8;
const LIMITS_VERSION = 4;
const LATEST_VERSION = 4;
const RAISING_SCHEME = 1;
const MOST = { bytes: 16 << 20, transactions: 1_000_000 };
const MAX_MEMBERS = 4096;
const CLOSING_HEADER = hash("header", uint(0, 116));
const REGIME_KEY = "0x04";

/**
 * Verifies proofs of a rollup's state. It remembers the committee of each epoch that it has
 * verified, so keep one for each network.
 */
export class Verifier {
  #domain;
  #checkpoint;
  /** @type {(Epoch & { root: { height: bigint, view: bigint, id?: Hex } })[]} */
  #epochs;
  /** The valid signatures of the latest statement, which all proofs at one height repeat. */
  #verified = { statement: "", signatures: new Set() };

  /**
   * @param {Hex} genesis from any node
   * @param {Hex} genesisHash from a trusted source
   * @param {string} [checkpoint] the HEIGHT:HASH of an epoch's last block, from a trusted source
   */
  constructor(genesis, genesisHash, checkpoint) {
    check(
      checkpoint === undefined || /^[1-9]\d*:0x[0-9a-f]{64}$/i.test(checkpoint),
      "a checkpoint must be the HEIGHT:HASH of an epoch's last block",
    );
    this.#checkpoint = checkpoint?.toLowerCase();
    check(hash("genesis", hex(genesis)) === hex(genesisHash), "the genesis has another hash");
    const r = new Reader(genesis);
    this.#domain = concat([r.take(8), genesisHash]);
    const members = r.list(() => ({ key: r.bytes(), stake: r.u64() }));
    const limits = { transactions: r.u32(), bytes: r.u32() };
    if (r.u8() === 1) r.u32(); // availability
    const scheme = r.u8();
    r.bytes(); // application data
    const version = r.rest ? r.u32() : 1;
    this.#epochs = [{ version, scheme, members, limits, root: { height: 0n, view: 0n } }];
  }

  /** The latest known epoch. */
  get epoch() {
    return BigInt(this.#epochs.length);
  }

  /** Returns the key's value in a final block, or throws. @param {Hex} proof @param {Hex} key */
  verify(proof, key) {
    const r = new Reader(proof);
    check(r.u8() === 1, "the proof has an unknown format");
    const last = this.#acceptEnds(r.list(r.bytes));
    check(!last || last.epoch + 1n === this.epoch, "the proof lacks a known end of an epoch");

    const { leaf, size, timestamp, state, next } = readBlock(r);
    if (!last || leaf.height > last.height) {
      check(leaf.epoch === this.epoch && !next, "the proof lacks the end of the block's epoch");
      this.#checkCommit(r, leaf);
    } else if (leaf.id !== last.id) {
      checkChain([leaf, ...r.list(readLeaf, Number(last.height - leaf.height - 1n)), last]);
    }
    check(leaf.height > 0n, "height 0 cannot be proved");
    const limits = this.#epochs[Number(leaf.epoch) - 1]?.limits;
    check(limits && covers(limits, size), "the block exceeds the limits of its epoch");

    return { value: provenValue(r, state, key), height: leaf.height, timestamp };
  }

  /**
   * Verifies consecutive end-of-epoch proofs, remembers the epochs, and returns the leaf that ends
   * the last one. If there is a checkpoint, none is kept unless they lead to it.
   * @param {Hex[]} ends
   */
  #acceptEnds(ends) {
    const isTrusted = () =>
      !this.#checkpoint ||
      this.#epochs.some(({ root }) => `${root.height}:${root.id}` === this.#checkpoint);
    let last;
    try {
      for (const bytes of ends) {
        const end = this.#acceptEnd(new Reader(bytes));
        check(!last || end.epoch === last.epoch + 1n, "the ends are not consecutive");
        last = end;
      }
    } finally {
      if (!isTrusted()) this.#epochs.length = 1;
    }
    check(isTrusted(), "the ends of epochs do not reach the checkpoint");
    return last;
  }

  /** @param {Reader} r */
  #acceptEnd(r) {
    const { leaf, size, next } = readBlock(r);
    const closing = r.list(readLeaf);
    check(next && closing.length > 0 && closing.every(isClosing), "the block ends no epoch");
    const { version, members, limits } = this.#checkCertified(r, [leaf, ...closing], VOTE);
    r.end();
    const [before, after] = [members, next.members].map((all) =>
      all.map((m) => `${m.key} ${m.stake}`).join(),
    );
    check(next.version >= version, "an end lowers the protocol version");
    check(next.version > version || before !== after || next.raised, "an end changes nothing");
    check(covers(limits, size), "the block exceeds the limits of its epoch");
    if (next.raised) checkRaise(version, limits, next.raised);
    const epoch = { ...next, limits: next.raised ?? limits, root: leaf };
    const known = (this.#epochs[Number(leaf.epoch)] ??= epoch);
    check(known.root.id === leaf.id, "an epoch has two different ends");
    return leaf;
  }

  /** @param {Reader} r @param {Leaf} leaf */
  #checkCommit(r, leaf) {
    const chain = r.list(readLeaf);
    const certified = readLeaf(r);
    check(chain[0]?.id === leaf.id && !isClosing(leaf), "the commit proof is of another block");
    check(chain.length <= 256, "the commit proof has over 256 leaves");
    if (certified.id === chain.at(-1)?.id) {
      const { version } = this.#checkCertified(r, chain, COMMIT_VOTE);
      check(version >= 2 && !isClosing(certified), "this leaf cannot have commit votes");
    } else {
      this.#checkCertified(r, [...chain, certified], VOTE);
    }
  }

  /**
   * Reads a certificate of the chain's last leaf, checks that it makes the first leaf final, and
   * returns their epoch.
   * @param {Reader} r @param {Leaf[]} chain @param {number} type
   */
  #checkCertified(r, chain, type) {
    const [first, last] = [chain[0], chain[chain.length - 1]];
    const epoch = this.#epochs[Number(first.epoch) - 1];
    check(epoch, "the proof lacks the end of an earlier epoch");
    const { version, scheme, members, root } = epoch;
    check(scheme === 0 && version <= LATEST_VERSION, "the network needs a newer client");
    check(first.height > root.height && first.view > root.view, "the block precedes its epoch");
    check(
      chain.every((leaf) => leaf.epoch === first.epoch),
      "the leaves are of several epochs",
    );
    checkChain(chain);
    check(type !== VOTE || last.view - 1n === chain.at(-2)?.view, "the views are not consecutive");

    const [view, number] = [uint(last.view, 8), uint(last.epoch, 8)];
    check(r.take(48) === concat([last.id, view, number]), "the certificate is of another leaf");
    const domain = concat([uint(version, 4), this.#domain]);
    const statement = tagged("statement", domain, uint(type, 1), number, view, last.id);
    const signers = hexToBytes(r.bytes());
    check(signers.at(-1), "the set of signers is malformed");
    const signatures = new Reader(r.bytes());
    let stake = 0n;
    for (let i = 0; i < 8 * signers.length; i++) {
      if (!((signers[i >> 3] >> (i % 8)) & 1)) continue;
      check(members[i], "a signer is not a member");
      this.#checkSignature(statement, signatures.take(64), members[i].key);
      stake += members[i].stake;
    }
    signatures.end();
    const total = members.reduce((sum, member) => sum + member.stake, 0n);
    check(3n * stake > 2n * total, "the signers are not a quorum");
    return epoch;
  }

  /** @param {Hex} statement @param {Hex} signature @param {Hex} key */
  #checkSignature(statement, signature, key) {
    if (this.#verified.statement !== statement)
      this.#verified = { statement, signatures: new Set() };
    const { signatures } = this.#verified;
    if (signatures.has(signature + key)) return;
    check(isSigned(statement, signature, key), "a signature is invalid");
    if (signatures.size < MAX_MEMBERS) signatures.add(signature + key);
  }
}

/**
 * Returns whether an Ed25519 signature is valid. WebCrypto would not do: its verification is
 * cofactorless, so one member could spoil every certificate.
 * @type {(message: Hex, signature: Hex, key: Hex) => boolean}
 */
const isSigned = (message, signature, key) =>
  ed25519.verify(hexToBytes(signature), hexToBytes(message), hexToBytes(key), { zip215: false });

/** @type {(limits: Limits, other: Limits) => boolean} */
const covers = (limits, other) =>
  limits.bytes >= other.bytes && limits.transactions >= other.transactions;

/** @type {(version: number, before: Limits, after: Limits) => void} */
function checkRaise(version, before, after) {
  const ceiling = { ...MOST, transactions: Math.max(MOST.transactions, before.transactions) };
  check(version >= LIMITS_VERSION, "an end raises the limits before protocol version 4");
  check(covers(after, before) && !covers(before, after), "an end's limits do not rise");
  check(covers(ceiling, after), "an end's limits exceed the ceiling");
}

/** @param {Leaf} leaf */
const isClosing = (leaf) => leaf.header === CLOSING_HEADER;

/** @param {Leaf[]} leaves */
function checkChain(leaves) {
  leaves.slice(1).forEach((child, i) => {
    const { id, height, view } = leaves[i];
    const isChild = child.parent === id && child.height === height + 1n && child.view > view;
    check(isChild, "the leaves are not a chain");
  });
}

/** @param {Reader} r */
function readLeaf(r) {
  const mark = r.rest;
  const [view, epoch, height] = r.list(r.u64, 3);
  const [parent, header] = [r.take(32), r.take(32)];
  return { view, epoch, height, parent, header, id: hash("leaf", r.since(mark)) };
}

/** @param {Reader} r */
function readBlock(r) {
  const leaf = readLeaf(r);
  const mark = r.rest;
  r.take(32); // the payload's commitment
  const size = { bytes: r.u32(), transactions: r.u32() };
  r.take(32); // the commitment to its shares
  const [timestamp, state, length] = [r.u64(), r.take(32), r.u32()];
  r.take(length & 0x7fffffff);
  const beforeNext = r.rest;
  const next = length >>> 31 ? readNextEpoch(r) : null;
  size.bytes += sizeOf(r.since(beforeNext));
  check(hash("header", r.since(mark)) === leaf.header, "the header is of another leaf");
  return { leaf, size, timestamp, state, next };
}

/** Reads what an ending block declares. A raise is scheme 0 with limits. @param {Reader} r */
function readNextEpoch(r) {
  const [version, scheme] = [r.u32(), r.u8()];
  const members = r.list(() => ({ key: r.bytes(), stake: r.u64(), registration: r.bytes() }));
  if (scheme !== RAISING_SCHEME) return { version, scheme, members, raised: null };
  const [first, ...others] = members.map((member) => member.registration);
  check(first && others.every((it) => it === "0x"), "a raise of the limits is malformed");
  const encoded = new Reader(first);
  const raised = { bytes: encoded.u32(), transactions: encoded.u32() };
  encoded.end();
  return { version, scheme: 0, members, raised };
}

/**
 * Reads a `StateProof` to its end, and returns the key's value in a trusted state, or throws.
 * @param {Reader} r @param {Hex} commitment @param {Hex} key
 */
export function provenValue(r, commitment, key) {
  const size = r.take(8);
  const value = lookUp(r.list(r.bytes), size, commitment, concat(["0x00", hex(key)]));
  const regime = lookUp(r.list(r.bytes), size, commitment, REGIME_KEY);
  check(!regime || hexToBytes(regime)[1] === 0, "the state is in the middle of a migration");
  r.end();
  return value;
}

/** @type {(nodes: Hex[], size: Hex, commitment: Hex, key: Hex) => Hex | null} */
function lookUp(nodes, size, commitment, key) {
  let next = nodes.length > 0 ? sha256(nodes[0]) : null;
  check(hash("state", next ?? zeroHash, size) === commitment, "the root is of another state");
  let value = null;
  for (const node of nodes) {
    check(sha256(node) === next, "a node is not on the key's path");
    next = null;
    const r = new Reader(node);
    if (r.u8() === 0) {
      if (r.bytes() === key) value = r.bytes();
      continue;
    }
    const depth = r.u32();
    r.take(Math.ceil(depth / 2));
    const filled = r.u32();
    const slot = 2 + depth < key.length ? 1 + parseInt(key[2 + depth], 16) : 0;
    for (let before = 0; before < slot; before++) r.take(40 * ((filled >> before) & 1));
    if ((filled >> slot) & 1) next = r.take(32);
  }
  check(!next, "the key's path is incomplete");
  return value;
}

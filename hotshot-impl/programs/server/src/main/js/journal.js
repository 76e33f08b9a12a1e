// The L1 transactions whose outcome is not known yet, so that a reload can resume them.

/** @import { Hex, TextStorage } from "./index.js" */
/**
 * @typedef {object} Sent An L1 transaction, recorded before the wallet is asked to send it.
 * @property {string} id
 * @property {string} gwei
 * @property {string} [claimed] the withdrawal's index, if it is a claim
 * @property {Hex} input
 * @property {number} block L1's latest block at that time
 * @property {number} leastNonce
 * @property {number} [nonce]
 * @property {Hex} [hash]
 * @property {Hex[]} others the transaction hashes of entries removed since this one was added
 */

/** @param {any} entry @returns {entry is Sent} */
const isValid = (entry) =>
  [entry?.id, entry?.input, entry?.hash ?? ""].every((text) => typeof text === "string") &&
  [entry.gwei, entry.claimed ?? "0"].every((it) => typeof it === "string" && /^\d+$/.test(it)) &&
  [entry.block, entry.leastNonce, entry.nonce ?? 0].every(
    (it) => Number.isSafeInteger(it) && it >= 0,
  ) &&
  Array.isArray(entry.others);

/**
 * Stores the pending L1 transactions of an account. It reads the storage for each operation,
 * because other tabs share it.
 */
export class Journal {
  #key;
  #storage;
  /**
   * The entries as JSON while the storage is missing, full or forbidden; otherwise null.
   * @type {string | null}
   */
  #unsaved = null;

  /** @param {string} key @param {TextStorage} [storage] */
  constructor(key, storage) {
    this.#key = key;
    this.#storage = () => storage ?? window.localStorage;
  }

  /** @returns {Sent[]} */
  list() {
    try {
      return JSON.parse(this.#unsaved ?? this.#storage().getItem(this.#key) ?? "[]").filter(
        isValid,
      );
    } catch {
      return [];
    }
  }

  /** @param {Sent[]} entries */
  #save(entries) {
    this.#unsaved = JSON.stringify(entries);
    try {
      this.#storage().setItem(this.#key, this.#unsaved);
      this.#unsaved = null;
    } catch {
      // Only a reload loses them then.
    }
  }

  /** @param {Sent} entry */
  add = (entry) => this.#save([...this.list(), entry]);

  /** @param {Sent} entry @param {Partial<Sent>} changes */
  update(entry, changes) {
    Object.assign(entry, changes);
    this.#save(this.list().map((it) => (it.id === entry.id ? { ...it, ...changes } : it)));
  }

  /** @param {string} id */
  remove(id) {
    const all = this.list();
    const hash = all.find((it) => it.id === id)?.hash;
    const rest = all.filter((it) => it.id !== id);
    for (const each of rest) if (hash) each.others.push(hash);
    this.#save(rest);
  }

  /**
   * Returns whether the transaction with this hash or nonce belongs to a journal entry other than
   * `entry`.
   * @param {Sent} entry @param {Hex} hash @param {number} [nonce]
   */
  isOfOther = (entry, hash, nonce) =>
    this.list().some((it) =>
      it.id === entry.id
        ? it.others.includes(hash)
        : it.hash === hash || (nonce !== undefined && it.nonce === nonce),
    );

  /**
   * Whether a newer entry for the same payment could have this nonce. The newest chooses first, so
   * that no two entries report one transaction.
   * @param {Sent} entry @param {number} nonce
   */
  mayBeOfNewer(entry, nonce) {
    const equal = this.list().filter((it) => it.input === entry.input && it.gwei === entry.gwei);
    return equal
      .slice(equal.findIndex((it) => it.id === entry.id) + 1)
      .some((it) => (it.nonce === undefined ? it.leastNonce <= nonce : it.nonce === nonce));
  }
}

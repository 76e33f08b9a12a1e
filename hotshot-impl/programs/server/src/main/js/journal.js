// The L1 transactions whose outcome is not known yet, so that a reload can resume them, and the
// orders that have been paid, so that none is paid again.
import { RollupError } from "./errors.js";
import { StoredList, hasStorage, isDurable } from "./storage.js";

/** @import { Hex, TextStorage } from "./index.js" */
/** @typedef {{ gas: string, tip: string, cap: string }} Offer The gas limit and fees, in decimal. */
/**
 * @typedef {object} Sent An L1 transaction, recorded before the wallet is asked to send it.
 * @property {string} id
 * @property {string} gwei what it deposits, or has the bridge pay
 * @property {Hex} input
 * @property {number} block L1's latest block at that time
 * @property {number} [time] that block's time in seconds
 * @property {number} [finalized] L1's finalized block at that time
 * @property {number} leastNonce
 * @property {number} [nonce]
 * @property {Hex} [hash]
 * @property {Offer} [offer] if the client has signed it
 * @property {string[]} others the transaction hashes and deposit indices of the equal entries that
 *   were removed since this one was added
 * @property {string} [order] the id that the caller has given a deposit
 * @property {boolean} [hasOpenAttempt] whether an earlier transaction of the order may still be mined
 * @property {string} [named] the index of an equal deposit that an error has named
 * @property {string} [taken] that index, once the order's repeat has taken it as its payment
 * @property {"failed" | "forgotten"} [end] why an order is not pending, although it is not paid
 * @property {{ index: string, height: string, refunded: boolean }} [delivery] of a paid order
 */

/** @param {unknown} text */
const isDecimal = (text) => typeof text === "string" && /^\d+$/.test(text);

/** @param {any} entry @returns {entry is Sent} */
const isValid = (entry) =>
  [entry?.id, entry?.input, entry?.hash ?? "", entry?.order ?? ""].every(
    (text) => typeof text === "string",
  ) &&
  [entry.gwei, entry.named ?? "0"].every(isDecimal) &&
  (!entry.offer || [entry.offer.gas, entry.offer.tip, entry.offer.cap].every(isDecimal)) &&
  (!entry.delivery || [entry.delivery.index, entry.delivery.height].every(isDecimal)) &&
  [entry.block, entry.time ?? 0, entry.finalized ?? 0, entry.leastNonce, entry.nonce ?? 0].every(
    (it) => Number.isSafeInteger(it) && it >= 0,
  ) &&
  Array.isArray(entry.others);

/** @param {Sent} one @param {Sent} other */
const isEqual = (one, other) => one.input === other.input && one.gwei === other.gwei;

/** @param {unknown} [cause] */
const unusable = (cause) =>
  new RollupError(
    "storage",
    "nothing was sent, because the deposit cannot be recorded; allow this site to store data, or repair the storage",
    { cause },
  );

/**
 * Stores the unfinished L1 transactions of an account in one list. Each order also has a key of its
 * own, which stays for good, and which a lost update of the list cannot affect.
 */
export class Journal {
  #key;
  #storage;
  #entries;

  /** @param {string} key @param {TextStorage} [storage] */
  constructor(key, storage) {
    this.#key = key;
    this.#storage = storage;
    this.#entries = new StoredList(key, isValid, storage);
  }

  /** The entries whose outcome is not known yet. */
  list = () => this.#entries.list().filter((it) => !it.end);

  /**
   * Returns the latest attempt to pay an order, if any. Throws unless the storage is durable and
   * readable, because a forgotten order would be paid again.
   * @param {string} order @returns {Sent | undefined}
   */
  attemptOf(order) {
    if (!isDurable(this.#storage)) {
      throw new RollupError(
        "storage",
        "a deposit with an id needs a storage that survives a restart; in Node.js, run with --localstorage-file=FILE and pass storage: localStorage",
      );
    }
    try {
      const [recorded] = this.#recordOf(order).read();
      if (recorded?.delivery) return recorded;
      return this.#entries.list().find((it) => it.order === order) ?? recorded;
    } catch (cause) {
      throw unusable(cause);
    }
  }

  /** @param {string} order */
  #recordOf = (order) =>
    new StoredList(`${this.#key} order ${JSON.stringify(order)}`, isValid, this.#storage);

  /**
   * Adds an entry, or replaces the one with its id. If the storage fails, it is kept in memory.
   * @param {Sent} entry
   */
  add(entry) {
    this.#entries.save(this.#with(entry));
  }

  /** Like `add`, but throws if there is a storage, and it fails. @param {Sent} entry */
  addDurably(entry) {
    if (!hasStorage(this.#storage)) return this.add(entry);
    const before = this.#entries.list();
    try {
      this.#entries.write(this.#with(entry));
      if (entry.order !== undefined) this.#recordOf(entry.order).write([entry]);
    } catch (cause) {
      this.#entries.save(before);
      throw unusable(cause);
    }
  }

  /** @param {Sent} entry */
  #with = (entry) => [
    ...new Map([...this.#entries.list(), entry].map((it) => [it.id, it])).values(),
  ];

  /** @param {Sent} entry @param {Partial<Sent>} changes */
  update(entry, changes) {
    Object.assign(entry, changes);
    const all = this.#entries.list();
    this.#entries.save(all.map((it) => (it.id === entry.id ? { ...it, ...changes } : it)));
  }

  /**
   * Takes back an entry that the wallet has certainly not sent.
   * @param {Sent} entry @param {Sent} [previous] the attempt that it has replaced
   */
  undo(entry, previous) {
    if (entry.order !== undefined) this.#recordOf(entry.order).save(previous ? [previous] : []);
    if (previous) this.add(previous);
    else this.#entries.save(this.#entries.list().filter((it) => it.id !== entry.id));
  }

  /** Ends an entry that has made its payment. @param {Sent} entry @param {Sent["delivery"]} [delivery] */
  finish(entry, delivery) {
    const paid = { ...entry, others: [], offer: undefined, delivery };
    if (entry.order !== undefined) this.#recordOf(entry.order).save([paid]);
    this.#delete(paid);
  }

  /**
   * Ends an entry without a payment. An order's entry stays, hidden, so that its repeat can tell the
   * account's later deposits from its own.
   * @param {string} id @param {NonNullable<Sent["end"]>} end
   */
  remove(id, end = "forgotten") {
    const entry = this.list().find((it) => it.id === id);
    if (entry?.order !== undefined) this.update(entry, { end });
    else if (entry) this.#delete(entry);
  }

  /** @param {Sent} entry */
  #delete(entry) {
    const rest = this.#entries.list().filter((it) => it.id !== entry.id);
    const marks = [entry.hash, entry.delivery?.index].filter((it) => it !== undefined);
    for (const each of rest) if (each.gwei === entry.gwei) each.others.push(...marks);
    this.#entries.save(rest);
  }

  /**
   * Returns whether a deposit belongs to a journal entry other than `entry`.
   * @param {Sent} entry @param {{ index: bigint, hash?: Hex, nonce?: number }} deposit
   */
  isOfOther = (entry, { index, hash, nonce }) =>
    this.#entries
      .list()
      .some((it) =>
        it.id === entry.id
          ? it.others.some((mark) => mark === hash || mark === `${index}`)
          : it.taken === `${index}` ||
            (hash !== undefined && it.hash === hash) ||
            (nonce !== undefined && it.nonce === nonce && it.end !== "failed"),
      );

  /**
   * Whether a newer entry for the same payment could have this nonce. The newest chooses first, so
   * that no two entries report one transaction.
   * @param {Sent} entry @param {number} nonce
   */
  mayBeOfNewer(entry, nonce) {
    const equal = this.#entries.list().filter((it) => it.end !== "failed" && isEqual(it, entry));
    return equal
      .slice(equal.findIndex((it) => it.id === entry.id) + 1)
      .some((it) => (it.nonce === undefined ? it.leastNonce <= nonce : it.nonce === nonce));
  }
}

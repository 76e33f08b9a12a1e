// Keeps what must survive a reload of the page.
import { check } from "./bytes.js";

/** @import { TextStorage } from "./index.js" */

/** Whether the caller or a browser provides a storage. @param {TextStorage} [storage] */
export const hasStorage = (storage) => Boolean(storage ?? globalThis.window);

/** Whether there is a storage that is meant to survive a restart. @param {TextStorage} [storage] */
export function isDurable(storage) {
  try {
    return hasStorage(storage) && !(storage && storage === globalThis.sessionStorage);
  } catch {
    return true; // The browser forbids sessionStorage, so this is another one.
  }
}

/**
 * A list that is stored as JSON. It reads the storage for each operation, because other tabs share
 * it.
 * @template T
 */
export class StoredList {
  #key;
  #isValid;
  #storage;
  /**
   * The entries while the storage is missing, full or forbidden; otherwise null.
   * @type {T[] | null}
   */
  #unsaved = null;
  #isImmutable;
  /**
   * If entries are immutable, those that were last written, which need not be parsed and checked
   * while the storage has the same text.
   * @type {{ text: string, entries: T[] } | null}
   */
  #written = null;

  /**
   * @param {string} key @param {(entry: any) => entry is T} isValid @param {TextStorage} [storage]
   * @param {boolean} isImmutable whether the caller writes only valid entries, and changes none
   */
  constructor(key, isValid, storage, isImmutable = false) {
    this.#isImmutable = isImmutable;
    this.#key = key;
    this.#isValid = isValid;
    this.#storage = () => storage ?? window.localStorage;
  }

  /** Returns the entries that can be read. @returns {T[]} */
  list() {
    try {
      if (this.#unsaved) return this.#unsaved;
      return this.#written && this.#written.text === this.#storage().getItem(this.#key)
        ? this.#written.entries
        : this.#stored().filter(this.#isValid);
    } catch {
      return [];
    }
  }

  /** Returns the stored entries, or throws if any cannot be read. @returns {T[]} */
  read() {
    const entries = this.#stored();
    check(entries.every(this.#isValid), `the storage has a damaged entry for ${this.#key}`);
    return entries;
  }

  /** @returns {any[]} */
  #stored = () => JSON.parse(this.#storage().getItem(this.#key) ?? "[]");

  /** Replaces the entries, in memory if the storage fails. @param {T[]} entries */
  save(entries) {
    try {
      this.write(entries);
    } catch {
      this.#unsaved = entries; // Only a reload loses them then.
    }
  }

  /** Replaces the entries, or throws unless the storage then has them. @param {T[]} entries */
  write(entries) {
    const storage = this.#storage(); // Without one, nothing needs to be encoded.
    const text = JSON.stringify(entries);
    storage.setItem(this.#key, text);
    check(storage.getItem(this.#key) === text, "the storage has not kept its entry");
    if (this.#isImmutable) this.#written = { text, entries };
    this.#unsaved = null;
  }
}

// Keeps what must survive a reload of the page.

/** @import { TextStorage } from "./index.js" */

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

  /** @param {string} key @param {(entry: any) => entry is T} isValid @param {TextStorage} [storage] */
  constructor(key, isValid, storage) {
    this.#key = key;
    this.#isValid = isValid;
    this.#storage = () => storage ?? window.localStorage;
  }

  /** @returns {T[]} */
  list() {
    try {
      return (
        this.#unsaved ??
        JSON.parse(this.#storage().getItem(this.#key) ?? "[]").filter(this.#isValid)
      );
    } catch {
      return [];
    }
  }

  /** @param {T[]} entries */
  save(entries) {
    this.#unsaved = entries;
    try {
      this.#storage().setItem(this.#key, JSON.stringify(entries));
      this.#unsaved = null;
    } catch {
      // Only a reload loses them then.
    }
  }
}

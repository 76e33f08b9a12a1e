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

  /** @param {string} key @param {(entry: any) => entry is T} isValid @param {TextStorage} [storage] */
  constructor(key, isValid, storage) {
    this.#key = key;
    this.#isValid = isValid;
    this.#storage = () => storage ?? window.localStorage;
  }

  /** Returns the entries that can be read. @returns {T[]} */
  list() {
    try {
      return this.#unsaved ?? this.#stored().filter(this.#isValid);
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
    const text = JSON.stringify(entries);
    this.#storage().setItem(this.#key, text);
    check(this.#storage().getItem(this.#key) === text, "the storage has not kept its entry");
    this.#unsaved = null;
  }
}

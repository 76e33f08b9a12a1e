/** @param {number} millis */
export const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

/**
 * Returns a promise's result, or throws with the message once the time is over.
 * @template T @param {number} millis @param {Promise<T>} promise @param {string} message
 * @returns {Promise<T>}
 */
export function within(millis, promise, message) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(message)), Math.min(millis, 2 ** 31 - 1));
    Promise.resolve(promise)
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

// Formats numbers, sizes and times for people.

const WHOLE = new Intl.NumberFormat("en");

/** @param {number} number */
export const whole = (number) => WHOLE.format(number);

/** @param {number | null | undefined} number */
export const wholeOrDash = (number) => (typeof number === "number" ? whole(number) : "–");

/** @type {(number: number, word: string) => string} */
export const count = (number, word) => `${whole(number)} ${word}${number === 1 ? "" : "s"}`;

/** @param {number} bytes */
export function size(bytes) {
  const units = ["B", "kB", "MB", "GB"];
  let unit = 0;
  for (; bytes >= 1000 && unit < 3; unit++) bytes /= 1000;
  return `${unit && bytes < 10 ? bytes.toFixed(1) : Math.round(bytes)} ${units[unit]}`;
}

/** @param {number} millis */
export const latency = (millis) =>
  millis < 1000 ? `${millis} ms` : `${(millis / 1000).toFixed(1)} s`;

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 120) return `${Math.max(0, Math.floor(seconds))} s`;
  return seconds < 7200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`;
}

/** @param {number} millis */
export const when = (millis) =>
  new Date(millis).toLocaleString("en", { dateStyle: "medium", timeStyle: "medium" });

/** @param {string} hash */
export const short = (hash) => hash.slice(0, 10) + "…";

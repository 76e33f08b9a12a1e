// Receives the node's updates, knows their age, and reconnects.

/** @import { State } from "./types.js" */

/** The node sends two updates a second. Values of this age count as old. */
const OLD_MILLIS = 3000;

/** A connection may be dead without ever closing, so one that is silent for this long is replaced. */
const SILENCE_MILLIS = 8000;

const RETRY_MILLIS = 2000;
const CHECK_MILLIS = 500;

/** The close code with which a node refuses a viewer. */
const TRY_AGAIN_LATER = 1013;

/**
 * @typedef {object} Report
 * @property {State | null} state the latest update, if there was one
 * @property {number} ageMillis its age; without one, the time since the page was opened
 * @property {boolean} isOld whether the node is silent, or its updates arrive late
 * @property {string} refusal the reason if the node has refused the connection, otherwise ""
 */

/** A time and its age, which neither a change of the clock nor a suspended computer hides. */
class Moment {
  #wall = Date.now();
  #steady = performance.now();

  get age() {
    return Math.max(Date.now() - this.#wall, performance.now() - this.#steady);
  }
}

/**
 * Calls `show` with each update, and twice a second while there is none.
 * @param {(report: Report) => void} show
 */
export function watch(show) {
  /** @type {State | null} */
  let state = null;
  let received = new Moment();
  let delay = 0;
  let refusal = "";
  let opened = new Moment();
  let socket = open();

  function report() {
    const ageMillis = received.age + delay;
    show({ state, ageMillis, isOld: ageMillis > OLD_MILLIS, refusal });
  }

  function open() {
    const base = location.origin.replace(/^http/, "ws") + location.pathname.replace(/\/$/, "");
    const next = new WebSocket(base + "/live/updates");
    // The smallest difference between the two clocks. An update with a larger one was held up.
    let offset = Infinity;
    next.onmessage = (message) => {
      state = /** @type {State} */ (JSON.parse(message.data));
      const difference = performance.now() - state.now;
      offset = Math.min(offset, difference);
      delay = difference - offset;
      received = new Moment();
      refusal = "";
      report();
    };
    next.onclose = (event) => (refusal = event.code === TRY_AGAIN_LATER ? event.reason : "");
    return next;
  }

  setInterval(() => {
    const isSilent = Math.min(opened.age, received.age + delay) > SILENCE_MILLIS;
    if (isSilent || (socket.readyState === WebSocket.CLOSED && opened.age > RETRY_MILLIS)) {
      socket.onmessage = socket.onclose = null;
      socket.close();
      opened = new Moment();
      socket = open();
    }
    if (received.age > 2 * CHECK_MILLIS) report();
  }, CHECK_MILLIS);
  // A hidden tab's timers are slow.
  document.addEventListener("visibilitychange", report);
}

// Lists the user's trades, including those that were made while the page was closed.
import { Entry } from "./activity.js";
import { ether, format } from "./view.js";

/** @import { Client } from "./hotshot.js" */

/**
 * Returns a task that follows the node's events until the stream ends. A hidden tab ends it, because
 * a browser has only six connections to a host.
 * @param {Client} rollup @param {{ genesis_hash: string, height: string }} info
 */
export function trades({ account, decodeEvent }, info) {
  const key = `trades ${info.genesis_hash} ${account}`;
  let seen = BigInt(localStorage.getItem(key) ?? info.height);
  localStorage.setItem(key, `${seen}`);

  /** @param {MessageEvent} message */
  function onmessage({ data }) {
    const { height, events } = JSON.parse(data);
    for (const { type, value } of events.map(decodeEvent)) {
      if (type !== "Trade") continue;
      const what = `${format(value.quantity)} gold at ${ether(value.price)} ETH`;
      const note = `Filled in block ${format(BigInt(height))}.`;
      if (value.buyer === account) new Entry(`Bought ${what}`, []).note(note);
      if (value.seller === account) new Entry(`Sold ${what}`, []).note(note);
    }
    seen = BigInt(height);
    localStorage.setItem(key, height);
  }

  return async () => {
    if (document.hidden) return;
    const url = `v0/events?from=${seen + 1n}`;
    const stream = Object.assign(new EventSource(url), { onmessage });
    await new Promise((resolve) => (stream.onerror = document.onvisibilitychange = resolve));
    const wasRefused = stream.readyState === EventSource.CLOSED;
    stream.close();
    if (!wasRefused) return;
    // An EventSource does not tell why.
    const response = await fetch(url, { signal: AbortSignal.timeout(5000) }).catch(() => null);
    await response?.body?.cancel();
    if (response?.status === 410 && seen < BigInt(info.height)) {
      seen = BigInt(info.height);
      localStorage.setItem(key, info.height);
      new Entry("Earlier trades", []).note("The node no longer has those since your last visit.");
    }
  };
}

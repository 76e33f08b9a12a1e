// Says which rollup the pages are for.

/** @import { Hex } from "./hotshot.js" */
/** @typedef {{ genesis_hash: Hex, height: string, bridge: Hex, l1_chain_id: string, l1_url?: string }} Info */

/** Returns a JSON file of the page's own server, or null if it gives none. @param {string} path */
export const readJson = (path) =>
  fetch(path, { signal: AbortSignal.timeout(5000), cache: "no-cache" })
    .then((response) => (response.ok ? response.json() : null))
    .catch(() => null);

/**
 * The node serves this code, so the page trusts it anyway. If you host the page elsewhere, write
 * the genesis hash, the bridge and the chain id here, and list several nodes in exchange.js.
 * @returns {Promise<Info>}
 */
export async function readInfo() {
  const info = await readJson("v0/info");
  if (!info) throw new Error(`cannot reach the node at ${location.origin}`);
  if (!info.l1_chain_id) throw new Error("the node has not reached L1 yet");
  return info;
}

/** Returns the client's option `l1`. @param {Info} info */
export const l1Of = (info) => ({
  bridge: info.bridge,
  chainId: info.l1_chain_id,
  url: info.l1_url,
});

// The JavaScript client of a rollup. index.d.ts describes its API.
import { check, hex } from "./bytes.js";
import { calls } from "./calls.js";
import { RollupError } from "./errors.js";
import { funds } from "./funds.js";
import { Nodes } from "./nodes.js";
import { opener, payouts } from "./payouts.js";
import { Verifier } from "./proofs.js";
import { reads } from "./reads.js";
import { checkSchemas } from "./typed.js";
import { Wallet } from "./wallet.js";

export { formatUnits, parseUnits } from "viem";
export { generatePrivateKey, privateKeyToAccount } from "viem/accounts";
export { encodeRequest, requestId, typedData } from "./requests.js";
export { findWallets } from "./wallet.js";
export { RollupError, Verifier };

/** @import { BridgeClient, BridgeOptions, Client, Options } from "./index.js" */
/** @import { Schemas } from "./typed.js" */
/**
 * @typedef {object} Context
 * @property {Options} options
 * @property {Nodes} nodes
 * @property {Schemas} schemas
 * @property {() => Wallet} wallet
 * @property {{ height: bigint }} proven the highest block whose proof the client has verified
 */

/**
 * @typedef {object} BridgeContext
 * @property {Partial<Pick<Options, "l1" | "storage" | "genesisHash">>} options
 * @property {Nodes} [nodes]
 * @property {() => Wallet} wallet
 */

/** @param {Options} given @returns {Promise<Client>} */
export async function connect(given) {
  check(/^0x[0-9a-f]{64}$/i.test(given.genesisHash), "genesisHash must be 0x and 64 hex digits");
  const options = { ...given, genesisHash: hex(given.genesisHash) };
  const nodes = new Nodes(options);
  const { schemas, verifier } = await nodes.ask("info", (info) => ({
    verifier: new Verifier(info.genesis, options.genesisHash, options.checkpoint),
    schemas: checkSchemas(info),
  }));
  const opened = options.wallet && (await Wallet.open(options.wallet, options));

  function wallet() {
    if (!opened) throw new RollupError("no_wallet", "no Ethereum wallet is connected");
    return opened;
  }

  const context = { options, nodes, schemas, wallet, proven: { height: 1n } };
  const l1 = opener(context);
  const onL1 = { ...funds(context, l1), ...payouts(context, l1) };
  const reader = reads(context, verifier);
  return {
    account: opened?.account,
    checkNodes: () => nodes.requireChain(options.genesisHash),
    ...calls(context, { ...onL1, ...reader }),
    ...reader,
    ...onL1,
  };
}

/** @param {BridgeOptions} options @returns {Promise<BridgeClient>} */
export async function connectBridge({ wallet: given, l1, storage }) {
  check(/^0x[0-9a-f]{40}$/i.test(l1?.bridge), "l1.bridge must be 0x and 40 hex digits");
  if (!given) throw new RollupError("no_wallet", "no Ethereum wallet is connected");
  const wallet = await Wallet.open(given, { l1 });
  const options = { l1: { ...l1, chainId: l1.chainId ?? (await wallet.chainId()) }, storage };
  const context = { options, wallet: () => wallet };
  return { account: wallet.account, ...payouts(context, opener(context)) };
}

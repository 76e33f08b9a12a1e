// The user's wallet. Every request to it has a time limit.
import { createClient, custom, http, numberToHex, verifyTypedData } from "viem";
import { getChainId, requestAddresses, signTypedData } from "viem/actions";
import { hex } from "./bytes.js";
import { RollupError, causesOf, walletFailure } from "./errors.js";
import { sleep, within } from "./time.js";
import { encodeRequest, typedData } from "./requests.js";

/** @import { Account, Client, Hex, LocalAccount, Transport } from "viem" */
/** @import { FoundWallet, L1Options, Provider } from "./index.js" */

const READ_MILLIS = 15_000;
const PROMPT_MILLIS = 600_000;
const PROMPTS = /^(eth_requestAccounts|eth_sign|eth_send|wallet_)/;
const ANNOUNCEMENT_MILLIS = 250;
const UNKNOWN_CHAIN = 4902;

/** @returns {Promise<FoundWallet[]>} */
export async function findWallets() {
  if (!globalThis.window) return [];
  /** @type {Map<string, FoundWallet>} */
  const found = new Map();
  /** @param {Event} event */
  function add(event) {
    const { info, provider } = /** @type {CustomEvent} */ (event).detail ?? {};
    if (info && provider) found.set(info.uuid, { id: info.rdns, name: info.name, provider });
  }
  window.addEventListener("eip6963:announceProvider", add);
  window.dispatchEvent(new Event("eip6963:requestProvider"));
  await sleep(ANNOUNCEMENT_MILLIS);
  window.removeEventListener("eip6963:announceProvider", add);
  const provider = Reflect.get(window, "ethereum");
  return found.size || !provider
    ? [...found.values()]
    : [{ id: "ethereum", name: "Wallet", provider }];
}

export class Wallet {
  /** Whether the wallet has made a valid signature for its account. */
  hasSigned = false;
  #genesisHash;

  /** @param {Client<Transport, undefined, Account>} client @param {Hex} [genesisHash] needed to sign calls */
  constructor(client, genesisHash) {
    this.client = client;
    this.account = hex(client.account.address);
    this.#genesisHash = genesisHash;
  }

  /**
   * @param {Provider | LocalAccount} wallet
   * @param {{ l1?: Pick<L1Options, "url" | "timeout">, genesisHash?: Hex }} options
   */
  static async open(wallet, { l1, genesisHash }) {
    const isProvider = "request" in wallet;
    /** @type {Provider | undefined} */
    const provider = isProvider ? wallet : l1?.url ? http(l1.url)({}) : undefined;
    /** @param {{ method: string }} call */
    async function request(call) {
      if (!provider) throw new Error("a viem account needs l1.url");
      const limit = PROMPTS.test(call.method) ? PROMPT_MILLIS : READ_MILLIS;
      return within(
        Math.min(limit, l1?.timeout ?? limit),
        provider.request(call),
        "the wallet does not respond",
      );
    }
    const transport = custom({ request }, { retryCount: 0 });
    // CCIP would let a contract make this client fetch any URL.
    const settings = { transport, ccipRead: /** @type {const} */ (false) };
    const [account] = isProvider
      ? await requestAddresses(createClient(settings)).catch(walletFailure)
      : [wallet];
    if (!account) throw new RollupError("no_wallet", "the wallet has no account");
    return new Wallet(createClient({ ...settings, account }), genesisHash);
  }

  /** @param {string} method @param {unknown[]} params @returns {Promise<any>} */
  ask(method, ...params) {
    return this.client.request(/** @type {any} */ ({ method, params })).catch(walletFailure);
  }

  chainId = () => getChainId(this.client).catch(walletFailure);

  /**
   * Has the wallet sign a call, and returns the encoded request. Throws if nodes would not accept
   * the signature.
   * @param {string} call @param {bigint} expiry
   */
  async sign(call, expiry) {
    const [sequence] = crypto.getRandomValues(new BigUint64Array(1));
    const message = { account: this.client.account.address, call, sequence, expiry };
    const data = typedData(/** @type {Hex} */ (this.#genesisHash), message);
    const signature = await signTypedData(this.client, data).catch(walletFailure);
    if (
      !(await verifyTypedData({ ...data, address: this.account, signature }).catch(() => false))
    ) {
      throw new RollupError(
        "cannot_sign",
        `this wallet cannot sign calls for ${this.account}; use an account with its own key`,
      );
    }
    this.hasSigned = true;
    return encodeRequest(message, signature);
  }

  /**
   * Switches the wallet to the L1 chain (EIP-3326), adding the chain if the wallet lacks it
   * (EIP-3085).
   * @param {L1Options} l1
   */
  async switchChain({ chainId: id, url, name = `Chain ${id}` }) {
    const chainId = numberToHex(Number(id));
    const change = async () => {
      if ((await this.chainId()) !== Number(id))
        await this.ask("wallet_switchEthereumChain", { chainId });
    };
    await change().catch(async (error) => {
      if (!causesOf(error).some(({ code }) => code === UNKNOWN_CHAIN)) throw error;
      if (!url)
        throw new RollupError("wrong_chain", `add chain ${id} to the wallet, and switch to it`);
      const nativeCurrency = { name: "Ether", symbol: "ETH", decimals: 18 };
      await this.ask("wallet_addEthereumChain", {
        chainId,
        chainName: name,
        rpcUrls: [url],
        nativeCurrency,
      });
      await change();
    });
  }
}

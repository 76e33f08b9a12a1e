// The JavaScript client of a rollup. See doc/reference/javascript.md.
import { createClient, custom, hexToString, http } from "viem";
import { requestAddresses, signTypedData } from "viem/actions";
import { Bridge, decodeClaim } from "./bridge.js";
import { check, hex } from "./bytes.js";
import { RollupError, walletFailure } from "./errors.js";
import { Nodes, sleep } from "./nodes.js";
import { Verifier } from "./proofs.js";
import { encodeRequest, typedData } from "./requests.js";
import { checkSchema, decode, encode, storeKey } from "./typed.js";

export { privateKeyToAccount } from "viem/accounts";
export { RollupError, Verifier, encodeRequest, typedData };

/** @import { Hex, LocalAccount } from "viem" */
/** @import { Progress } from "./bridge.js" */
/** @import { Schema } from "./typed.js" */
/** @typedef {{ request(call: any): Promise<any> }} Provider */
/**
 * @typedef {object} Options
 * @property {string[]} nodes
 * @property {Hex} genesisHash
 * @property {Provider | LocalAccount} [wallet]
 * @property {{ bridge: Hex, chainId: number | string, url?: string }} [l1]
 * @property {number} [timeout]
 * @property {number} [maxAge]
 */

/** Includes the time that the user takes to sign. */
const LIFETIME_MILLIS = 600_000;
const POLL_MILLIS = 1000;
const MAX_CLAIMS = 1000;

/** Gets the genesis from a node, and the account from the wallet. @param {Options} options */
export async function connect(options) {
  const { wallet, l1, timeout = 60_000, maxAge = 300_000 } = options;
  check(/^0x[0-9a-f]{64}$/i.test(options.genesisHash), "genesisHash must be 0x and 64 hex digits");
  const genesisHash = hex(options.genesisHash);
  const nodes = new Nodes(options.nodes, timeout);
  const { info, verifier } = await nodes.ask("info", (info) => {
    const verifier = new Verifier(info.genesis, genesisHash);
    if (info.calls) checkSchema(info.calls);
    for (const { key, value } of Object.values(info.tables)) [key, value].forEach(checkSchema);
    return { info, verifier };
  });
  const client = wallet && (await openWallet(wallet, l1?.url));
  let provenHeight = 1n;
  /** Spares L1 the question about every old claim when a page polls. */
  const paid = new Set();

  function signer() {
    if (!client) throw new RollupError("no_wallet", "no Ethereum wallet is connected");
    return client;
  }

  function bridge() {
    check(l1?.bridge && l1.chainId, "this function needs l1.bridge and l1.chainId");
    return new Bridge(signer(), l1, genesisHash);
  }

  /** @param {string} name @returns {{ key: Schema, value: Schema }} */
  function table(name) {
    const names = Object.keys(info.tables);
    check(names.includes(name), `no table ${name}; the node has: ${names.join(", ")}`);
    return info.tables[name];
  }

  /** Returns the encoded request. @param {string} call */
  async function sign(call) {
    check(typeof call === "string" && call.isWellFormed(), "a call must be well-formed text");
    const [sequence] = crypto.getRandomValues(new BigUint64Array(1));
    const expiry = BigInt(Date.now() + LIFETIME_MILLIS);
    const message = { account: signer().account.address, call, sequence, expiry };
    const signature = signTypedData(signer(), typedData(genesisHash, message));
    return encodeRequest(message, await signature.catch(walletFailure));
  }

  /** @type {(request: Hex) => Promise<{ height: bigint, result?: any, events?: object[] }>} */
  const submit = async (request) =>
    nodes.ask("requests", (body) => ({ ...body, height: BigInt(body.height) }), hex(request));

  /** @param {string} name @param {object} fields @param {Progress} progress */
  async function call(name, fields, progress = () => {}) {
    check(info.calls, "the machine has no typed calls; use sign and submit");
    const text = encode(info.calls, info.calls.cases ? { [name]: fields } : fields, "the call");
    progress("signing");
    const request = await sign(text);
    progress("submitting");
    return submit(request);
  }

  /** @param {Hex} key */
  async function prove(key, atLeast = 0n) {
    const lowest = atLeast > provenHeight ? atLeast : provenHeight;
    const path = `proof?key=${hex(key)}&epoch=${verifier.epoch}&consistency=at_least:${lowest}`;
    return nodes.ask(path, ({ proof }) => {
      const proven = verifier.verify(proof, key);
      check(proven.height >= lowest, `the proof is below height ${lowest}`);
      const age = Date.now() - Number(proven.timestamp);
      check(age <= maxAge, `the proof is ${age} ms old by this computer's clock`);
      if (proven.height > provenHeight) provenHeight = proven.height;
      return proven;
    });
  }

  /** @param {string} name @param {unknown} key */
  async function get(name, key, atLeast = 0n) {
    const { value, ...block } = await prove(storeKey(name, table(name).key, key), atLeast);
    return { value: value && decode(table(name).value, JSON.parse(hexToString(value))), ...block };
  }

  /** @param {string} name @returns {AsyncGenerator<{ key: any, value: any }>} */
  async function* rows(name, atLeast = 0n) {
    const { key, value } = table(name);
    /** @param {any} row */
    const read = (row) => ({ key: decode(key, row.key), value: decode(value, row.value) });
    for (let query = `consistency=at_least:${atLeast}`; query;) {
      const path = `tables/${encodeURIComponent(name)}?limit=1000&${query}`;
      const page = await nodes.ask(path, ({ rows, height, next }) => ({
        rows: rows.map(read),
        query: next && `consistency=at:${BigInt(height)}&from=${hex(next)}`,
      }));
      yield* page.rows;
      query = page.query;
    }
  }

  /** @param {bigint} gwei @param {Progress} progress */
  async function deposit(gwei, progress = () => {}, data = signer().account.address) {
    const { address } = bridge();
    await nodes.ask("info", (body) => {
      check(body.bridge?.toLowerCase() === hex(address), `the node does not follow ${address}`);
      check(body.rules >= 3, "Ethereum accounts need state rules version 3");
    });
    const { index, transaction } = await bridge().deposit(gwei, data, progress);
    progress("delivering", transaction);
    // The ether has left the wallet, so an error would only invite a second deposit.
    while (!(await nodes.any("info", (body) => BigInt(body.l1_messages) > index))) {
      await sleep(POLL_MILLIS);
    }
    return { index, transaction };
  }

  /** Returns the address, unless a withdrawal to it would be lost. @param {string} address */
  async function checkRecipient(address) {
    check(/^0x[0-9a-f]{40}$/i.test(address), "a recipient must be 0x and 40 hex digits");
    const to = hex(address);
    const what = await bridge().objectionTo(to);
    check(!what, `a withdrawal to ${to} would be lost: it is ${what}`);
    return to;
  }

  /** The largest come first, because anybody can send an account many tiny withdrawals. */
  async function* claims(from = 0n) {
    const largest = [];
    const to = hex(signer().account.address);

    for (;;) {
      const page = await nodes.ask(`claims?to=${to}&from=${from}`, (body) => {
        const all = Array.from(body.claims, (each) => decodeClaim(each.encoded));
        check(
          all.every((each) => each.to === to && each.index >= from),
          "a claim was not asked for",
        );
        return all;
      });
      if (page.length === 0) break;
      from = page[page.length - 1].index + 1n;
      largest.push(...page.filter(({ index }) => !paid.has(index)));
      largest.sort((a, b) => Number(b.gwei - a.gwei)).splice(MAX_CLAIMS);
    }
    for (const each of largest) {
      if (await bridge().isPaid(each.index)) paid.add(each.index);
      else yield each;
    }
  }

  /** @type {(claim: ReturnType<typeof decodeClaim>, progress?: Progress) => Promise<void>} */
  const claim = async (claim, progress = () => {}) => bridge().claim(claim, progress);

  const account = client && hex(client.account.address);
  return { account, sign, submit, call, prove, get, rows, deposit, checkRecipient, claims, claim };
}

/** @param {Provider | LocalAccount} wallet @param {string} [url] */
async function openWallet(wallet, url) {
  const noL1 = { request: () => Promise.reject(new Error("a viem account needs l1.url")) };
  const isProvider = "request" in wallet;
  const transport = isProvider ? custom(wallet) : url ? http(url) : custom(noL1, { retryCount: 0 });
  // CCIP would let a contract make this client fetch any URL.
  const settings = {
    transport,
    pollingInterval: POLL_MILLIS,
    ccipRead: /** @type {const} */ (false),
  };
  const [account] = isProvider
    ? await requestAddresses(createClient(settings)).catch(walletFailure)
    : [wallet];
  if (!account) throw new RollupError("no_wallet", "the wallet has no account");
  return createClient({ ...settings, account });
}

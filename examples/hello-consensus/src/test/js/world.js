// A model of L1, the bridge, a wallet and a node, in virtual time.
import assert from "node:assert/strict";
import { concat, decodeFunctionData, encodeErrorResult, encodeFunctionResult } from "viem";
import { keccak256, numberToHex, pad, parseAbi, parseGwei, parseTransaction } from "viem";
import { toEventSelector } from "viem";
import { ABI, decodeWithdrawal } from "./abi.js";
import { uint, withLength } from "./bytes.js";
import { virtualTime } from "./clock.js";
import { genesis, genesisHash } from "./forge.js";
import { connect, connectBridge, privateKeyToAccount } from "./hotshot.js";
import { sleep } from "./time.js";

export const OWNER = privateKeyToAccount(uint(1, 32));
export const ACCOUNT = OWNER.address.toLowerCase();
export const STRANGER = `0x${"57".repeat(20)}`;
export const BRIDGE = `0x${"b1".repeat(20)}`;
export const TIMEOUT = 120_000;
export const NEVER = new Promise(() => {});
export const DELAY = 14n * 86_400n;

const abi = [
  ...ABI,
  ...parseAbi(["function delay() view returns (uint64)", "function nextSeal() view"]),
];
const SECOND_VERSION =
  /^(delay|depositO.*|claimTo|.*[fF]r[eo]e?z.*|refund.*|escape.*|anchor.*|balances|held)$/;

/** An error as MetaMask passes it on from a node. */
export const nodeError = (message, data) => ({
  code: -32603,
  message: "Internal JSON-RPC error.",
  data: { message, data },
});
export const fails = () => Promise.reject(nodeError("rate limit"));
export const rejects = () => Promise.reject({ code: 4001, message: "denied" });
const revert = (errorName, ...args) =>
  nodeError("execution reverted", errorName && encodeErrorResult({ abi, errorName, args }));

/** Returns a promise's value or error. */
export const settled = (promise) => promise.catch((error) => error);

/** A claim for the owner. The model takes the path "0x" as valid. */
export function claimOf(index, gwei, to = ACCOUNT) {
  const withdrawal = concat([uint(index, 8), to, uint(gwei, 8), uint(2n ** 64n - 1n, 8)]);
  return { ...decodeWithdrawal(withdrawal), withdrawal, count: 9n, path: "0x" };
}

export class World {
  head = 100;
  finalized = 90;
  /** Whether `mine` also finalizes its blocks. */
  finalizes = true;
  baseFee = parseGwei("10");
  balance = 10n ** 18n;
  pool = [];
  mined = [];
  /** Every transaction that the client has sent. */
  sent = [];
  /** The nodes' status of each deposit, if it is not "credited". */
  statuses = [];
  /** Responses by the path's last part, or by the URL, in place of the usual ones. */
  routes = {};
  /** Methods that the wallet answers differently. */
  faults = {};
  /** The error of a payment to each address that has code, or null if it takes ether. */
  contracts = {};
  /** The bridge's views that no transaction changes. `delay` is null for its first version. */
  views = {
    ...{ genesis: genesisHash, exit: BRIDGE, lightClient: uint(0x11c, 20), window: 1n, next: 0n },
    ...{ isOpen: true, overdue: false, lagOverEscapeHatchThreshold: false },
    ...{ delay: null, freezableAt: 1_000_000n, anchorHeight: 5n, held: 1000n },
  };
  requests = 0;
  stored = new Map();
  storage = {
    getItem: (key) => this.stored.get(key) ?? null,
    setItem: (key, text) => this.stored.set(key, text),
  };
  #hashes = 0;
  /** The first block of each reorganization. */
  #forks = [];

  constructor(t, views = {}) {
    virtualTime(t);
    Object.assign(this.views, views);
    t.mock.method(globalThis, "fetch", async (url) => {
      const { pathname, searchParams } = new URL(url);
      const route = this.routes[pathname] ?? this.routes[pathname.split("/").at(-1)];
      if (route) return route(searchParams);
      if (!pathname.startsWith("/v0/")) return new Response("", { status: 404 });
      const status = this.statuses[searchParams.get("index")] ?? "credited";
      const calls = {
        type: "record",
        fields: [{ name: "to", type: "list", item: { type: "account" } }],
      };
      return Response.json({
        genesis,
        calls,
        tables: {},
        bridge: BRIDGE,
        rules: 3,
        height: "1",
        status,
      });
    });
  }

  request = async ({ method, params = [] }) => {
    this.requests++;
    return (this.faults[method] ?? this[method])(...params);
  };

  #options = (l1) => ({
    wallet: { request: this.request },
    storage: this.storage,
    l1: { bridge: BRIDGE, chainId: 5, timeout: TIMEOUT, ...l1 },
  });

  connect = ({ l1, ...more } = {}) =>
    connect({ nodes: ["http://a.invalid"], genesisHash, ...this.#options(l1), ...more });

  connectBridge = (l1) => connectBridge(this.#options(l1));

  /** Connects with a viem account, which reaches L1 over HTTP. */
  connectLocal(t, l1) {
    const others = globalThis.fetch;
    t.mock.method(globalThis, "fetch", async (url, init) => {
      if (!`${url}`.includes("l1.invalid")) return others(url, init);
      const call = JSON.parse(init.body);
      const answer = await this.request(call).then(
        (result) => ({ result }),
        (error) => ({ error: { code: -32000, ...(error.data ?? error) } }),
      );
      return Response.json({ id: call.id, ...answer });
    });
    return this.connect({ wallet: OWNER, l1: { url: "http://l1.invalid", ...l1 } });
  }

  /** Lets a payment run until the wallet has had its transaction for some seconds. */
  async start(payment) {
    const outcome = settled(payment);
    await sleep(3000);
    if (!this.pool.length) throw await outcome;
    return { outcome };
  }

  deposit = async (client, options) =>
    this.start((client ?? (await this.connect())).deposit(7n, undefined, undefined, options));

  /** Mines the pool's oldest transaction, or a replacement of it, among other blocks. */
  mine(changes, blocks = 20) {
    const first = this.pool.shift();
    return this.include({ ...first, ...changes, ...(changes && { hash: undefined }) }, blocks);
  }

  /**
   * Mines a transaction, by default the owner's next. `inner` is a call to the bridge by the owner's
   * code, and `authorizes` means that the transaction uses the owner's nonce by EIP-7702.
   */
  include(transaction, blocks = 20) {
    const { from = ACCOUNT, hash = uint(++this.#hashes, 32) } = transaction;
    const nonce = numberToHex(this.#nonce(from, this.head));
    const defaults = { to: BRIDGE, input: "0x", value: "0x0", nonce, block: this.head + 1 };
    this.mined.push({ ...defaults, ...transaction, from, hash });
    this.advance(blocks);
    return hash;
  }

  advance(blocks = 20) {
    this.head += blocks;
    if (this.finalizes) this.finalized = this.head;
  }

  /** Replaces the blocks from one on with empty ones, and returns their transactions. */
  reorganize(block = this.finalized + 1) {
    assert.ok(block > this.finalized);
    const removed = this.mined.filter((it) => it.block >= block);
    this.mined = this.mined.filter((it) => it.block < block);
    this.#forks.push(block);
    return removed.map((it) => ({ ...it, block: this.head + 1 }));
  }

  /** The bridge's state in a block, and the logs of each transaction that has succeeded. */
  state(at = this.head) {
    const state = { messages: [], done: new Set(), ids: new Map(), logs: new Map() };
    for (const it of this.mined.filter(({ block, reverts }) => block <= at && !reverts)) {
      const call = it.inner ? { ...it, from: ACCOUNT, to: BRIDGE, ...it.inner } : it;
      try {
        state.logs.set(it.hash, call.to === BRIDGE ? [this.#execute(state, call)] : []);
      } catch (error) {
        if (error.code !== -32603) throw error;
      }
    }
    return state;
  }

  #decode(data) {
    const { functionName, args = [] } = decodeFunctionData({ abi, data });
    if (this.views.delay === null && SECOND_VERSION.test(functionName)) throw revert();
    return [functionName, ...args.map((it) => it.toLowerCase?.() ?? it)];
  }

  #execute({ messages, done, ids }, { from, input, value = 0, block }) {
    const [name, first, second, , fourth] = this.#decode(input);
    const once = (what, to, error) => {
      if (done.has(what)) throw error;
      if (this.contracts[to]) throw revert("PaymentFailed", to, 1n);
      done.add(what);
      return { address: BRIDGE, topics: [keccak256(input)], data: "0x" };
    };
    if (name.startsWith("claim")) {
      if (this.#decode(input)[3] !== "0x") throw revert("NotWithdrawn");
      const { index, to } = decodeWithdrawal(first);
      return once(`paid ${index}`, fourth ?? to, revert("AlreadyClaimed", index));
    }
    if (name === "freeze") {
      const { freezableAt } = this.views;
      if (12 * block <= freezableAt) throw revert("NotFreezable", freezableAt);
      return once("isFrozen", null, revert("Frozen"));
    }
    if (!name.startsWith("deposit") && !done.has("isFrozen")) throw revert("NotFrozen");
    if (name.startsWith("refund"))
      return once(`refunded ${first}`, second ?? messages[first].from, revert("NothingDue"));
    if (name.startsWith("escape"))
      return once(`escaped ${name === "escape" ? first : from}`, first, revert("NothingDue"));

    if (second && ids.has(second)) throw revert("AlreadyDeposited", ids.get(second) - 1n);
    if (done.has("isFrozen")) throw revert("Frozen");
    const [index, gwei] = [messages.length, BigInt(value) / 10n ** 9n];
    messages.push({ from, gwei, data: first, block });
    if (second) ids.set(second, BigInt(index + 1));
    const sent = toEventSelector("Sent(uint64,address,uint64,uint64)");
    const topics = [sent, uint(index, 32), pad(from)];
    return { address: BRIDGE, topics, data: concat([uint(0, 32), uint(gwei, 32)]) };
  }

  #view({ messages, done, ids }, at, [name, first, second]) {
    if (name === "count") return BigInt(messages.length);
    if (name === "sentAt") return [BigInt(messages[first].block), 0n];
    if (name === "depositOf") return ids.get(second) ?? 0n;
    if (name === "isFrozen") return done.has(name);
    if (["paid", "refunded", "escaped"].includes(name)) return done.has(`${name} ${first}`);
    if (name !== "read") return this.views[name];
    if (second > at) throw revert();
    const page = messages
      .slice(Number(first), Number(first) + 16)
      .filter((it) => it.block <= second);
    const encode = (it) => concat([it.from, uint(0, 8), uint(it.gwei, 8), withLength(it.data)]);
    return concat([uint(page.length, 1), ...page.map(encode)]);
  }

  #number = (tag) => ({ latest: this.head, finalized: this.finalized })[tag] ?? Number(tag);
  #forksUpTo = (number) => this.#forks.filter((it) => it <= number).length;
  #hash = (number) => uint(1000 * number + this.#forksUpTo(number), 32);
  #nonce = (from, at) =>
    this.mined.filter((it) => it.block <= at && (it.from === from || it.authorizes)).length;

  #accept(transaction) {
    this.pool = this.pool.filter((it) => it.nonce !== transaction.nonce);
    for (const list of [this.pool, this.sent]) list.push({ ...transaction, from: ACCOUNT });
    return transaction.hash;
  }

  eth_requestAccounts = () => [OWNER.address];
  eth_signTypedData_v4 = (_, json) => OWNER.signTypedData(JSON.parse(json));
  eth_chainId = () => "0x5";
  eth_getCode = (at) => (at === BRIDGE || at in this.contracts ? "0x60" : "0x");
  eth_getBalance = () => numberToHex(this.balance);
  eth_maxPriorityFeePerGas = () => numberToHex(parseGwei("1"));
  eth_estimateGas = ({ data, ...call }) => {
    this.#execute(this.state(), { ...call, input: data, block: this.head + 1 });
    return numberToHex(100_000);
  };
  eth_call = ({ to, data, from }, tag) => {
    if (to in this.contracts) {
      if (data || this.contracts[to]) throw nodeError(this.contracts[to] ?? "execution reverted");
      return "0x";
    }
    const [at, call] = [this.#number(tag), this.#decode(data)];
    if (call[0] === "claim") return (this.#execute(this.state(at), { from, input: data }), "0x");
    const result = this.#view(this.state(at), at, call);
    return encodeFunctionResult({ abi, functionName: call[0], result });
  };
  eth_getTransactionCount = (from, tag) =>
    numberToHex(
      tag === "pending"
        ? this.#nonce(from, this.head) + this.pool.length
        : this.#nonce(from, this.#number(tag)),
    );
  eth_getTransactionByHash = (hash) => {
    const found = [...this.mined, ...this.pool].find((it) => it.hash === hash);
    return found ? { ...found, blockNumber: found.block ? numberToHex(found.block) : null } : null;
  };
  eth_getBlockByNumber = (tag) => {
    const number = this.#number(tag);
    if (number > this.head) return null;
    const numbers = {
      number,
      timestamp: 12 * number + 600 * this.#forksUpTo(number),
      baseFeePerGas: this.baseFee,
    };
    return {
      ...Object.fromEntries(Object.entries(numbers).map(([name, it]) => [name, numberToHex(it)])),
      hash: this.#hash(number),
      transactions: this.mined.filter(({ block }) => block === number),
    };
  };
  eth_getTransactionReceipt = (transactionHash) => {
    const found = this.mined.find((it) => it.hash === transactionHash);
    if (!found) return null;
    const logs = this.state().logs.get(transactionHash);
    const [blockNumber, blockHash] = [numberToHex(found.block), this.#hash(found.block)];
    return {
      transactionHash,
      blockNumber,
      blockHash,
      status: logs ? "0x1" : "0x0",
      logs: logs ?? [],
    };
  };
  eth_sendTransaction = ({ to, data, value, chainId }) => {
    assert.equal(chainId, "0x5");
    const nonce = this.eth_getTransactionCount(ACCOUNT, "pending");
    return this.#accept({ to, input: data, value, nonce, hash: uint(++this.#hashes, 32) });
  };
  eth_sendRawTransaction = (signed) => {
    const { to, data, value = 0n, nonce = 0, chainId, ...fees } = parseTransaction(signed);
    assert.equal(chainId, 5);
    const [cap, tip] = [fees.maxFeePerGas, fees.maxPriorityFeePerGas].map((it) => Number(it) / 1e9);
    const numbers = { value: numberToHex(value), nonce: numberToHex(nonce), cap, tip };
    return this.#accept({ to, input: data, ...numbers, hash: keccak256(signed) });
  };
}

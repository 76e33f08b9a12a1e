// The API of the client. See doc/reference/javascript.md.
import type { Hex, LocalAccount } from "viem";

export type { Hex };
export { formatUnits, parseUnits } from "viem";
export { generatePrivateKey, privateKeyToAccount } from "viem/accounts";

/** The types of a machine. A rollup program's command `types` writes those of its own. */
export interface AnyMachine {
  calls: Record<string, any>;
  result: any;
  events: Record<string, any>;
  queries: Record<string, { args: any; answer: any }>;
  tables: Record<string, { key: any; value: any }>;
}

/** A wallet, as in EIP-1193. */
export interface Provider {
  request(call: any): Promise<any>;
  on?(event: any, listener: (value: any) => void): unknown;
}

export interface FoundWallet {
  id: string;
  name: string;
  provider: Provider;
}

export interface L1Options {
  bridge: Hex;
  chainId: number | string;
  /** A provider for a viem account. `switchChain` offers it to a wallet that lacks the chain. */
  url?: string;
  /** The chain's name in that wallet. */
  name?: string;
  /** The milliseconds after which a transaction's outcome is in doubt; default 30 minutes. */
  timeout?: number;
  /** The most wei that a viem account pays for a unit of gas; default 500 gwei. */
  maxGasPrice?: bigint;
}

export interface TextStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

export interface Options {
  /**
   * The client sends the same signed bytes to each node until enough report the outcome, all refuse
   * them, or `timeout` has passed. Each attempt has 15 s. The client leaves a node that fails or
   * takes more than 5 s, and reports that with `console.warn`. It does not return to a node within
   * a minute merely because another is slow.
   */
  nodes: string[];
  /** From a source that you trust. */
  genesisHash: Hex;
  /** `HEIGHT:HASH` of an epoch's last block. No earlier committee is trusted. */
  checkpoint?: string;
  /** Omit it to read only. */
  wallet?: Provider | LocalAccount;
  l1?: L1Options;
  /** The bearer token of each node that requires one, by its URL. */
  tokens?: Record<string, string>;
  /** Allows a token for an `http://` node that is not on loopback. Anyone on the path can read it. */
  allowPlainText?: boolean;
  /** How many nodes must report the same outcome and result. */
  agreeingNodes?: number;
  /** Keeps unfinished calls, deposits and claims; by default a browser's `localStorage`. */
  storage?: TextStorage;
  /** The milliseconds after which the nodes are not tried again; default 60,000. */
  timeout?: number;
  /** The maximum age of a proof's block in milliseconds; default 300,000. */
  maxAge?: number;
}

export interface BridgeOptions {
  wallet: Provider | LocalAccount;
  /** `chainId` defaults to the wallet's chain. */
  l1: Omit<L1Options, "chainId"> & Partial<Pick<L1Options, "chainId">>;
  /** Keeps unfinished transactions; by default a browser's `localStorage`. */
  storage?: TextStorage;
}

export type Step = "signing" | "submitting" | "mining" | "delivering" | "finalizing";
/**
 * A call reports `signing` and `submitting`, a deposit `signing`, `mining` and `delivering`, and a
 * payout `signing`, `mining` and `finalizing`. From `mining` on, the callback also gets the
 * transaction's hash; `finalizing` has none if another transaction has made the payout.
 */
export type Progress = (step: Step, transaction?: Hex) => void;

export interface Answer {
  /** The block whose state was read, or in which the call has run. */
  height: bigint;
  /** Whether a proof was verified. Otherwise this is the word of a node. */
  proven: boolean;
}

export interface Entry<V> extends Answer {
  value: V | null;
  timestamp: bigint;
}

/** An event has a `value` if the program declares its type. */
export type Emitted<M extends AnyMachine = AnyMachine> = { data: Hex } & (
  | { [N in keyof M["events"]]: { type: N; value: M["events"][N] } }[keyof M["events"]]
  | { type: string; value?: undefined }
);

/** A node that has restarted may lack the result and the events. */
export interface Outcome<M extends AnyMachine = AnyMachine> extends Answer {
  result?: M["result"];
  events?: Emitted<M>[];
}

export interface PastCall<M extends AnyMachine = AnyMachine> {
  id: Hex;
  height: bigint;
  /** In milliseconds. */
  timestamp: bigint;
  account: Hex;
  sequence: bigint;
  data: Hex;
  /** Null if `data` is not a typed call. */
  call: { [N in keyof M["calls"]]: { name: N; fields: M["calls"][N] } }[keyof M["calls"]] | null;
  status: "done" | "postponed" | "refused" | "threw";
  reason: string | null;
  events: Emitted<M>[];
}

/** A signed call that may have run, or still may. */
export interface PendingCall<M extends AnyMachine = AnyMachine> {
  /** Pass it to `submit`. */
  request: Hex;
  call: PastCall<M>["call"];
  /** It cannot run from then on. */
  expires: Date;
}

export interface CallPage<M extends AnyMachine = AnyMachine> extends Answer {
  /** The newest first. */
  calls: PastCall<M>[];
  next: string | null;
  /** The first height of the node's history. */
  oldest: bigint;
}

export interface PageOptions {
  /** From 1 to 1,000; default 100. */
  limit?: number;
  /** The `next` of the previous page. */
  from?: string | null;
  atLeast?: bigint;
}

export interface ScanOptions<K> extends PageOptions {
  /** The first fields of the key. With all of them, the last only has to start with its value. */
  prefix?: Partial<K>;
  order?: "ascending" | "descending";
}

export interface Claim {
  index: bigint;
  to: Hex;
  gwei: bigint;
  refundOf: bigint | null;
  withdrawal: Hex;
  count: bigint;
  path: Hex;
}

/** A withdrawal or a refund that L1 has not paid. */
export interface Withdrawal extends Pick<Claim, "index" | "gwei" | "refundOf"> {
  /** Null until L1 has confirmed the withdrawal. */
  claim: Claim | null;
}

/** The outcome of a claim, refund, escape or freeze, which L1 has finalized. */
export interface Payout {
  /** Whether another transaction has done it. Yours was then not sent, was rejected, or has failed. */
  alreadyDone: boolean;
  /** Yours, unless `alreadyDone`. */
  transaction?: Hex;
}

export interface PayoutOptions {
  /** Another address to pay. Only the account that the ether is due to may name one. */
  to?: string;
}

/** As of L1's latest block. */
export interface ExitStatus {
  hasExit: boolean;
  isFrozen: boolean;
  /** Whether the rollup has not settled for half of the bridge's delay. */
  isLate: boolean;
  canFreeze: boolean;
  /** It moves on while the rollup settles. Null without an exit, and before the bridge has opened. */
  freezableAt: Date | null;
}

/** What a bridge owes an address, as of L1's latest block. */
export interface Due {
  /** If false, `deposits` and `balance` are only what a freeze would make due. */
  isFrozen: boolean;
  /** The undelivered deposits, for `refund`. */
  deposits: { index: bigint; gwei: bigint }[];
  /** The 100 largest unpaid withdrawals, for `claim`. */
  claims: Claim[];
  /** The balance in the last confirmed state, for `escape`. */
  balance: { owner: Hex; gwei: bigint; proof: Hex } | null;
}

export interface Deposit extends Answer {
  index: bigint;
  /** Missing if the client has not sent the transaction, and another contract has relayed it. */
  transaction?: Hex;
  /** If true, nothing was credited, and the ether can be claimed. */
  refunded: boolean;
}

export interface Pending {
  id: string;
  kind: "deposit" | "claim" | "refund" | "escape" | "freeze";
  gwei: bigint;
  /** Of a claim's withdrawal, or of a refund's deposit. */
  index?: bigint;
  transaction?: Hex;
}

/** The functions that need only L1, and so still work when the rollup has halted. */
export interface BridgeClient {
  /** The wallet's address in lower case. */
  account: Hex;

  exitStatus(): Promise<ExitStatus>;
  /** Ends the rollup for good, at the last state that L1 has confirmed. Anyone may do so. */
  freeze(progress?: Progress): Promise<Payout>;
  /**
   * Lists what the bridge owes an address, by default the wallet's, after verifying each proof.
   * `proofs` is the URL of a directory that the command `exit-proofs` has written. Without it, only
   * deposits are listed.
   */
  due(proofs?: string, account?: string): Promise<Due>;
  claim(claim: Claim, progress?: Progress, options?: PayoutOptions): Promise<Payout>;
  refund(
    deposit: Due["deposits"][number],
    progress?: Progress,
    options?: PayoutOptions,
  ): Promise<Payout>;
  escape(
    balance: NonNullable<Due["balance"]>,
    progress?: Progress,
    options?: PayoutOptions,
  ): Promise<Payout>;

  /** Returns the account's transactions whose outcome is not known yet. */
  pending(): Pending[];
  /** Waits for one of those again, and sends nothing. */
  resume(id: string, progress?: Progress): Promise<Deposit | Payout>;
  /** Removes one from the list. Its transaction may still be mined. */
  forget(id: string): void;
  /** Asks the wallet to switch to L1, and to add that chain if necessary. */
  switchChain(): Promise<void>;
}

/** Pass the height of your last call as `atLeast` to read its writes. */
export interface Client<M extends AnyMachine = AnyMachine> extends Omit<BridgeClient, "account"> {
  /** The wallet's address in lower case. */
  account: Hex | undefined;
  /** Throws `unavailable` or `other_chain` within 5 s, unless a node serves this chain. */
  checkNodes(): Promise<void>;

  /** Asks for a signature only after a simulation, and throws as the call would if that fails. */
  call<N extends keyof M["calls"] & string>(
    name: N,
    fields: M["calls"][N],
    progress?: Progress,
  ): Promise<Outcome<M> & { id: Hex }>;
  /** Returns or throws what the call would, without signing or sending it. */
  simulate<N extends keyof M["calls"] & string>(
    name: N,
    fields: M["calls"][N],
    options?: { account?: Hex; atLeast?: bigint },
  ): Promise<Outcome<M>>;
  /** Returns a request that is valid for 10 minutes. The text is not checked. */
  sign(call: string): Promise<Hex>;
  /** It is safe to repeat this. After the request has expired, it still reports the outcome. */
  submit(request: Hex): Promise<Outcome<M> & { id: Hex }>;
  /** Returns the account's submitted calls whose outcome is not known yet, oldest first. */
  pendingCalls(): PendingCall<M>[];
  /** Removes one from that list. It may still run until it expires. */
  forgetCall(request: Hex): void;

  get<T extends keyof M["tables"] & string>(
    table: T,
    key: M["tables"][T]["key"],
    atLeast?: bigint,
  ): Promise<Entry<M["tables"][T]["value"]>>;
  prove(key: Hex, atLeast?: bigint): Promise<Entry<Hex>>;
  scan<T extends keyof M["tables"] & string>(
    table: T,
    options?: ScanOptions<M["tables"][T]["key"]>,
  ): Promise<Answer & { rows: M["tables"][T][]; next: string | null }>;
  /** Yields a whole table at one height, without a proof. */
  rows<T extends keyof M["tables"] & string>(
    table: T,
    atLeast?: bigint,
  ): AsyncGenerator<M["tables"][T]>;
  query<N extends keyof M["queries"] & string>(
    name: N,
    args: M["queries"][N]["args"],
    atLeast?: bigint,
  ): Promise<Answer & { value: M["queries"][N]["answer"] }>;
  /** The page is empty only at the end. */
  history(account: Hex, options?: PageOptions): Promise<CallPage<M>>;
  /** The page is empty if the request has not run yet, or has run before `oldest`. */
  request(id: Hex, atLeast?: bigint): Promise<CallPage<M>>;
  /** Adds the `value` to an event from `/v0/events`. */
  decodeEvent(event: { type: string; data: Hex }): Emitted<M>;

  /** Returns an account in lower case, or throws if funds for it would be lost. */
  checkAccount(account: string): Promise<Hex>;
  /** The same for the recipient of a withdrawal. It needs L1. */
  checkRecipient(address: string): Promise<Hex>;
  /**
   * `data` defaults to the account, which first signs a test message unless it has signed a call.
   * Other data that looks like an address must be able to spend the deposit. `raw` skips both checks.
   * All calls with one `id`, of 1 to 256 characters, make one deposit. That needs a durable `storage`.
   */
  deposit(
    gwei: bigint,
    progress?: Progress,
    data?: Hex,
    options?: { raw?: boolean; id?: string },
  ): Promise<Deposit>;
  /** Yields unpaid claims, largest first. One call checks up to 1,000 that it has not seen paid. */
  claims(from?: bigint): AsyncGenerator<Claim>;
  /** Like `claims`, but also yields the withdrawals that L1 has not confirmed yet. */
  withdrawals(atLeast?: bigint): AsyncGenerator<Withdrawal>;
}

/** Gets the genesis from a node, and the account from the wallet. */
export function connect<M extends AnyMachine = AnyMachine>(options: Options): Promise<Client<M>>;

/** Gets the account from the wallet, and needs no node. */
export function connectBridge(options: BridgeOptions): Promise<BridgeClient>;

/** Returns the browser's wallets by EIP-6963, or else `window.ethereum`. */
export function findWallets(): Promise<FoundWallet[]>;

export interface ErrorDetails {
  inDoubt?: boolean;
  hasRun?: boolean;
  request?: Hex;
  transaction?: Hex;
  pending?: string;
  cause?: unknown;
}

export class RollupError extends Error {
  constructor(code: string, message: string, details?: ErrorDetails);
  code: string;
  /** Whether it may have taken effect, or still may. If so, do not repeat it. */
  inDoubt: boolean;
  /** Whether the call has failed in a block, and so has paid whatever fee the machine keeps. */
  hasRun: boolean;
  /** Pass it to `submit`. */
  request?: Hex;
  /** Pass it to `resume`. */
  pending?: string;
  transaction?: Hex;
}

export interface Message {
  account: Hex;
  call: string;
  sequence: bigint;
  expiry: bigint;
}

/** For viem or ethers. Its JSON is the argument of `eth_signTypedData_v4`. */
export function typedData(
  genesisHash: Hex,
  message: Message,
): {
  domain: { name: string; version: string; salt: Hex };
  types: Record<string, { name: string; type: string }[]>;
  primaryType: "Request";
  message: Record<string, unknown>;
};
export function encodeRequest(message: Message, signature: Hex): Hex;
/** Returns the id of an encoded request. */
export function requestId(request: Hex): Hex;

export class Verifier {
  constructor(genesis: Hex, genesisHash: Hex, checkpoint?: string);
  readonly epoch: bigint;
  verify(proof: Hex, key: Hex): { value: Hex | null; height: bigint; timestamp: bigint };
}

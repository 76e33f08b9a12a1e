// The JSON that the page reads. LivePage.State defines the updates, and openapi.json the rest.

export interface Member {
  key: string;
  name: string;
  stake: number;
  present: boolean;
  path: "self" | "direct" | "relayed" | "cdn" | "nats" | "none";
  votes: string;
  led: number;
  failed: number;
  contradicted: boolean;
}

export interface RecentBlock {
  height: number;
  leader: number;
  timestamp_millis: number;
  decided_after_millis: number | null;
  transactions: number;
  bytes: number;
}

export interface Second {
  second: number;
  transactions: number;
  bytes: number;
  slowest_millis: number;
}

export interface Limits {
  max_block_size: number;
  max_transactions: number;
}

export interface Change {
  limits: Limits;
  members: { key: string; stake: number }[];
  missing: string[];
  protocol_version: number;
  due_since_millis: number;
}

export interface Epoch {
  epoch: number;
  protocol_version: number;
  supported: boolean;
  limits: Limits;
  former_member: boolean;
  may_leave: boolean;
  checkpoint: string | null;
  change: Change | null;
}

export interface L1 {
  following: boolean;
  problem: string | null;
  problems: { area: string; cause: string; message: string }[];
  position: { number: number; next: number; inbox: string } | null;
  age_seconds: number;
  undelivered: number;
  dropped: number;
  missing_signers: string[];
  settlement: { finalized_height: number; age_seconds: number | null } | null;
  payer: { balance_wei: string | null; gas_last_day: number } | null;
  stake_table: {
    seal: number | null;
    seats: number;
    detail: string;
    problem: string | null;
  } | null;
}

export interface State {
  now: number;
  since: number;
  ready: boolean;
  detail: string;
  member: number | null;
  view: number | null;
  leader: number | null;
  height: number | null;
  timeouts: number | null;
  pool_transactions: number;
  members: Member[];
  blocks: RecentBlock[];
  seconds: Second[];
  epoch: Epoch | null;
  l1: L1;
}

export interface Header {
  height: number;
  view: number;
  epoch: number;
  timestamp_millis: number;
  num_transactions: number;
  payload_length: number;
  next_epoch?: { members: unknown[] } | null;
  l1_position?: { number: number; next: number } | null;
}

export interface Leaf {
  leaf: { commitment: string };
  commit_proof?: {
    child_qc: { signers: number[] };
    commit_certificate?: { signers: number[] } | null;
  } | null;
}

export interface TransactionLine {
  hash: string;
  height: number;
  namespace_text: string;
  size: number;
  timestamp_millis: number;
}

export interface TransactionList {
  transaction_summaries: TransactionLine[];
  next?: { height: number; offset: number } | null;
}

export interface Transaction {
  hash: string;
  block_height: number;
  transaction: { namespace: string; payload: string };
}

export interface Progress {
  status: "decided" | "pending" | "unknown";
  in_doubt?: boolean;
}

export interface Search {
  search_results: {
    blocks: { height: number }[];
    transactions: TransactionLine[];
    namespaces: { namespace_text: string }[];
  };
}

// The pages of blocks, transactions, namespaces and search results.
import { link, make } from "./dom.js";
import { count, short, size, when, whole } from "./format.js";
import { nameOf } from "./members.js";
import { ask, Failure } from "./requests.js";

/** @import { Content } from "./dom.js" */
/** @import * as Api from "./types.js" */

/**
 * @typedef {object} Page
 * @property {HTMLElement[]} content
 * @property {boolean} [canChange] whether it must be loaded again to stay current
 * @property {string} [redirect] the address of the page to show instead
 */

const LIST_LENGTH = 100;
const PAYLOAD_CHARACTERS = 2000;

/** @type {(pairs: ([string, Content] | null)[]) => HTMLElement} */
const facts = (pairs) =>
  make(
    "dl",
    pairs.flatMap((pair) => (pair ? [make("dt", pair[0]), make("dd", pair[1])] : [])),
    "facts",
  );

/** @param {number} height */
const blockLink = (height) => link(whole(height), `#/block/${height}`);

/** @param {string} namespace */
const namespaceLink = (namespace) => link(namespace, `#/namespace/${namespace}`);

/** @param {Api.TransactionLine[]} lines */
function transactionTable(lines) {
  const columns = {
    Transaction: "",
    Block: "number",
    Namespace: "number",
    Size: "number wide",
    Time: "wide",
  };
  const classes = Object.values(columns);
  const titles = Object.keys(columns).map((title, i) =>
    Object.assign(make("th", title, classes[i]), { scope: "col" }),
  );
  const rows = lines.map((one) => {
    const cells = [
      link(short(one.hash), `#/transaction/${one.hash}`),
      blockLink(one.height),
      namespaceLink(one.namespace_text),
      size(one.size),
      when(one.timestamp_millis),
    ];
    return make(
      "tr",
      cells.map((cell, i) => make("td", cell, classes[i])),
    );
  });
  const table = make("table", [make("thead", make("tr", titles)), make("tbody", rows)]);
  // With the focus, the arrow keys scroll it.
  return Object.assign(make("div", table, "scroll"), { tabIndex: 0 });
}

/**
 * Returns a page of the transactions of a block or namespace, newest first, with links to others.
 * @param {"block" | "namespace"} kind
 * @param {string} id
 * @param {string[]} from the height and offset of the page's first transaction; empty for the newest
 */
async function transactions(kind, id, from) {
  const start = from.length ? ["from", ...from] : ["latest"];
  /** @type {Api.TransactionList} */
  const list = await ask("v0", "explorer", "transactions", ...start, LIST_LENGTH, kind, id);
  const { transaction_summaries: lines, next } = list;
  const links = [
    ...(from.length ? [link("Newest transactions", `#/${kind}/${id}`)] : []),
    ...(next ? [link("Older transactions", `#/${kind}/${id}/${next.height}/${next.offset}`)] : []),
  ];
  return [
    ...(lines.length ? [transactionTable(lines)] : []),
    ...(links.length ? [make("p", links, "links")] : []),
  ];
}

/** @type {(header: Api.Header, leaf: Api.Leaf, state: Api.State) => string} */
function signers(header, { commit_proof: proof }, state) {
  if (!proof) return "no signatures (genesis block)";
  const indexes = (proof.commit_certificate ?? proof.child_qc).signers;
  // The indexes of another epoch may belong to other members.
  const names =
    header.epoch === state.epoch?.epoch
      ? indexes.map((index) => nameOf(state, index)).join(", ")
      : `members ${indexes.join(", ")} of epoch ${header.epoch}`;
  return names + (proof.commit_certificate ? " (commit votes)" : "");
}

/**
 * Returns the bytes as text, or null if they are not printable UTF-8.
 * @param {Uint8Array} bytes
 */
function textOf(bytes) {
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    return /(?!\s)\p{Cc}/u.test(text) ? null : text;
  } catch {
    return null;
  }
}

/** @type {(base64: string) => Content} */
function payload(base64) {
  const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
  if (!bytes.length) return "Empty (0 bytes)";
  const text = textOf(bytes);
  const all = text ?? Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  const label = make(
    "p",
    `${text === null ? "Binary, shown as hex" : "Text"} (${count(bytes.length, "byte")})`,
  );
  if (all.length <= PAYLOAD_CHARACTERS) return [label, make("pre", all)];
  // The cut must not split a surrogate pair.
  const shown = make("pre", all.slice(0, PAYLOAD_CHARACTERS).replace(/[\ud800-\udbff]$/, "") + "…");
  const button = make("button", "Show all");
  button.onclick = () => {
    shown.textContent = all;
    button.remove();
    shown.focus();
  };
  return [label, Object.assign(shown, { tabIndex: 0 }), button];
}

/**
 * Returns the page of a hash that the node has not found among the decided data.
 * @type {(hash: string) => Promise<Page>}
 */
async function undecided(hash) {
  /** @type {Api.Progress} */
  const progress = await ask("v0", "submit", "status", hash);
  if (progress.in_doubt) {
    throw new Failure(
      "In doubt",
      "This node has dropped the transaction, and cannot tell whether it is decided.",
      false,
    );
  }
  if (progress.status === "unknown") {
    throw new Failure(
      "Not found",
      `This node has no block or transaction with the hash ${hash}. A transaction that was submitted to another node appears once it is decided.`,
      false,
    );
  }
  const content = [
    make("h1", `Transaction ${short(hash)}`),
    facts([
      ["Hash", make("code", hash)],
      ["Status", progress.status],
    ]),
  ];
  return { content, canChange: true };
}

/**
 * Accepts what people paste: numbers as this page prints them, and hashes in quotes or without 0x.
 * @param {string} query
 */
function normalize(query) {
  const text = query.replace(/^[\s"']+|[\s"']+$/g, "");
  const hash = /^(?:0x)?([0-9a-f]{64})$/i.exec(text);
  if (hash) return "0x" + hash[1].toLowerCase();
  const number = /^\d{1,3}(,\d{3})+$/.test(text) ? text.replaceAll(",", "") : text;
  if (/^\d{1,20}$/.test(number)) return number;
  throw new Failure(
    "Invalid search",
    `"${query}" is not a height, a namespace or a hash of 64 hex digits.`,
    true,
  );
}

/** @type {Record<string, (...path: string[]) => Promise<Page>>} The pages, by their address. */
export const pages = {
  async block(height, ...from) {
    const [header, leaf, state, list] = await Promise.all([
      /** @type {Promise<Api.Header>} */ (ask("v0", "availability", "header", height)),
      /** @type {Promise<Api.Leaf>} */ (ask("v0", "availability", "leaf", height)),
      /** @type {Promise<Api.State>} */ (ask("live", "state")),
      transactions("block", height, from),
    ]);
    const { height: number, next_epoch: next, l1_position: l1 } = header;
    const end = next
      ? `; this block ends it and hands over to ${count(next.members.length, "member")}`
      : "";
    const previous = number > 0 ? link("previous", `#/block/${number - 1}`) : "";
    const details = facts([
      ["Hash", make("code", leaf.leaf.commitment)],
      number > 0 ? ["Proposed", when(header.timestamp_millis)] : null,
      ["View", whole(header.view)],
      ["Epoch", whole(header.epoch) + end],
      [
        "Payload",
        `${count(header.num_transactions, "transaction")}, ${size(header.payload_length)}`,
      ],
      l1
        ? ["L1 position", `L1 block ${whole(l1.number)}, ${count(l1.next, "message")} delivered`]
        : null,
      ["Signed by", signers(header, leaf, state)],
      ["Adjacent blocks", [previous, " ", link("next", `#/block/${number + 1}`)]],
    ]);
    const isMissing = header.num_transactions > 0 && !list.length;
    const note = isMissing ? [make("p", "This node does not have the block's transactions.")] : [];
    return {
      content: [make("h1", `Block ${whole(number)}`), details, ...list, ...note],
      canChange: isMissing,
    };
  },

  async transaction(...place) {
    const isHash = place.length === 1;
    /** @type {Api.Transaction} */
    let answer;
    try {
      answer = await ask(
        "v0",
        "availability",
        "transaction",
        ...(isHash ? ["hash"] : []),
        ...place,
      );
    } catch (error) {
      if (isHash && error instanceof Failure && error.title === "Not found")
        return undecided(place[0]);
      throw error;
    }
    const details = facts([
      ["Hash", make("code", answer.hash)],
      ["Status", "decided"],
      ["Namespace", namespaceLink(answer.transaction.namespace)],
      ["Block", blockLink(answer.block_height)],
      ["Payload", payload(answer.transaction.payload)],
    ]);
    return { content: [make("h1", `Transaction ${short(answer.hash)}`), details] };
  },

  async namespace(number, ...from) {
    const list = await transactions("namespace", number, from);
    const content = list.length
      ? list
      : [make("p", "This node has no transactions in this namespace.")];
    return { content: [make("h1", `Namespace ${number}`), ...content], canChange: !from.length };
  },

  async search(...parts) {
    const query = normalize(parts.join("/"));
    const found = /** @type {Api.Search} */ (await ask("v0", "explorer", "search", query))
      .search_results;
    const links = [
      ...found.blocks.map((one) => link(`Block ${whole(one.height)}`, `#/block/${one.height}`)),
      ...found.transactions.map((one) =>
        link(`Transaction ${one.hash}`, `#/transaction/${one.hash}`),
      ),
      ...found.namespaces.map((one) =>
        link(`Namespace ${one.namespace_text}`, `#/namespace/${one.namespace_text}`),
      ),
    ];
    if (!links.length) {
      if (query.startsWith("0x")) return undecided(query);
      throw new Failure("Not found", `This node has no block or namespace ${query}.`, false);
    }
    const content = [
      make("h1", `Search results for ${query}`),
      make(
        "ul",
        links.map((it) => make("li", it)),
      ),
    ];
    return { content, redirect: links.length === 1 ? links[0].href : undefined };
  },
};

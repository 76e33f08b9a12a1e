// The overview's table of members, and the pending change of members.
import { fill, find, make, rowTitle, setText } from "./dom.js";
import { count, duration, whole } from "./format.js";

/** @import { Change, Member, State } from "./types.js" */

const NAME_ORDER = new Intl.Collator("en", { numeric: true });

const PATHS = {
  self: "–",
  direct: "direct",
  relayed: "relayed",
  cdn: "CDN",
  nats: "NATS",
  none: "none",
};

/** @type {(state: State, index: number | null) => string | undefined} */
export const nameOf = (state, index) => state.members[index ?? -1]?.name;

/** @type {(votes: string, vote: string) => number} */
const occurrences = (votes, vote) => votes.split(vote).length - 1;

/** @type {(member: Member, state: State, isOld: boolean) => [text: string, className?: string]} */
function status(member, state, isOld) {
  if (member.contradicted) return ["equivocating", "bad"];
  if (isOld) return ["unknown"];
  if (!member.present) return ["offline", "bad"];
  // A node that is not ready sees no new certificates.
  if (!state.ready) return ["connected"];
  const latest = member.votes.slice(-20);
  const signed = occurrences(latest, "1");
  // Its votes may only be late: a certificate is complete with the first quorum.
  const missed = occurrences(latest, "0");
  if (signed > 0) return signed < 4 && missed >= 16 ? ["lagging", "warn"] : ["voting", "good"];
  if (missed >= 10) return ["in no certificate", "warn"];
  return [latest.length >= 10 ? "in no commit certificate" : "connected"];
}

/** @type {(member: Member, index: number, state: State, isOld: boolean) => HTMLElement} */
function memberRow(member, index, state, isOld) {
  const bars = [...member.votes].map((vote) => make("i", "", vote === "1" ? "yes" : ""));
  const votes = make("span", bars, "votes");
  votes.role = "img";
  votes.ariaLabel =
    votes.title = `in ${occurrences(member.votes, "1")} of the last ${count(bars.length, "certificate")}`;
  const note = index === state.member ? "this node" : member.key.slice(0, 8);
  return make("tr", [
    rowTitle([member.name, " ", make("small", note)], `index ${index}, key ${member.key}`),
    make("td", ...status(member, state, isOld)),
    make("td", PATHS[member.path], "path"),
    make("td", votes, "history"),
    make("td", whole(member.led), "number wide"),
    make("td", whole(member.failed), member.failed ? "number warn" : "number"),
  ]);
}

/**
 * Returns the members that the change affects or waits for; those that are not ready come first.
 * @type {(state: State, change: Change) => HTMLElement[]}
 */
function changeRows(state, change) {
  const before = new Map(state.members.map((member) => ["0x" + member.key, member]));
  const after = new Map(change.members.map((member) => [member.key, member.stake]));
  const missing = new Set(change.missing);
  /** @param {string} key */
  function what(key) {
    const stake = before.get(key)?.stake;
    if (stake === undefined) return "joins";
    if (!after.has(key)) return "leaves";
    return stake === after.get(key) ? "stays" : `stake ${stake} to ${after.get(key)}`;
  }
  return [...new Set([...missing, ...before.keys(), ...after.keys()])]
    .filter((key) => missing.has(key) || what(key) !== "stays")
    .map((key) =>
      make("tr", [
        rowTitle([before.get(key)?.name ?? "", " ", make("small", key.slice(2, 10))], key),
        make("td", what(key)),
        missing.has(key) ? make("td", "not ready", "bad") : make("td", "ready", "good"),
      ]),
    );
}

/** @type {(state: State, isOld: boolean) => void} */
export function showMembers(state, isOld) {
  const rows = [...state.members.entries()]
    .sort(([, a], [, b]) => NAME_ORDER.compare(a.name, b.name))
    .map(([index, member]) => memberRow(member, index, state, isOld));
  fill(find("members"), rows);
  const { epoch } = state;
  find("change").hidden = !epoch?.change;
  if (!epoch?.change) return;
  const { change } = epoch;
  const members = count(change.members.length, "member");
  const due = duration((state.now - change.due_since_millis) / 1000);
  const waiting = change.missing.length
    ? `Waiting for ${count(change.missing.length, "member")}.`
    : "All members are ready.";
  const { max_block_size: bytes, max_transactions: transactions } = change.limits;
  const raise =
    bytes > epoch.limits.max_block_size || transactions > epoch.limits.max_transactions
      ? ` Its blocks may have ${count(bytes, "byte")} and ${count(transactions, "transaction")}.`
      : "";
  setText(
    "change-summary",
    `Epoch ${epoch.epoch + 1} will have ${members} and protocol version ${change.protocol_version}.${raise} Due for ${due}. ${waiting}`,
  );
  fill(find("change-members"), changeRows(state, change));
}

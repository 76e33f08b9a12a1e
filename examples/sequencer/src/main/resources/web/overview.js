// The overview: tiles, charts and the latest blocks.
import { fill, find, link, make, setNotice, setText } from "./dom.js";
import { latency, size, whole, wholeOrDash } from "./format.js";
import { showL1 } from "./l1.js";
import { nameOf, showMembers } from "./members.js";

/** @import { RecentBlock, Second, State } from "./types.js" */

const CHART_SECONDS = 120;
const RATE_SECONDS = 5;

/** The tile shows no latency that was measured longer ago. */
const LATENCY_SECONDS = 30;

/**
 * Returns a value for each of the last whole seconds since the node started, 0 if it has no block.
 * @type {(state: State, seconds: number, value: (second: Second) => number) => number[]}
 */
function perSecond(state, seconds, value) {
  const now = Math.floor(state.now / 1000);
  const length = Math.max(0, Math.min(seconds, now - Math.floor(state.since / 1000)));
  const known = new Map(state.seconds.map((one) => [one.second, value(one)]));
  return Array.from({ length }, (_, i) => known.get(now - length + i) ?? 0);
}

/** @type {(tag: string, attributes: Record<string, string | number>) => Element} */
function shape(tag, attributes) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, `${value}`);
  return element;
}

/** @type {(id: string, values: number[], format: (value: number) => string) => void} */
function draw(id, values, format) {
  const peak = Math.max(...values, 0);
  /** @param {number} i */
  const x = (i) => (600 - ((values.length - 1 - i) * 600) / (CHART_SECONDS - 1)).toFixed(1);
  const points = values
    .map((v, i) => `${x(i)},${(138 - (v / (peak || 1)) * 132).toFixed(1)}`)
    .join(" ");
  find(id).replaceChildren(
    shape("line", { class: "floor", x1: 0, x2: 600, y1: 138, y2: 138 }),
    shape("polygon", { class: "area", points: `${x(0)},138 ${points} 600,138` }),
    shape("polyline", { class: "line", points }),
  );
  find(id).ariaLabel = `latest ${format(values.at(-1) ?? 0)}, peak ${format(peak)}`;
  setText(id + "-top", peak ? `peak ${format(peak)}` : "");
}

/** @type {(block: RecentBlock, state: State) => HTMLElement} */
function blockRow(block, state) {
  const millis = block.decided_after_millis;
  // An empty block may wait for the next one, which may take its time.
  const took = millis !== null && block.transactions ? latency(millis) : "–";
  return make("tr", [
    make("td", link(whole(block.height), `#/block/${block.height}`)),
    make("td", whole(block.transactions), "number"),
    make("td", size(block.bytes), "number wide"),
    make("td", took, "number"),
    make("td", nameOf(state, block.leader) ?? "–", "wide"),
  ]);
}

/** @param {State} state */
function showEpoch({ epoch }) {
  setText("epoch", wholeOrDash(epoch?.epoch));
  setText("protocol", epoch ? `protocol version ${epoch.protocol_version}` : "");
  setNotice(
    "upgrade",
    epoch &&
      !epoch.supported &&
      `This release does not implement protocol version ${epoch.protocol_version}. Upgrade this node; until then it only serves the blocks that it has.`,
  );
  const advice = epoch?.may_leave
    ? "You can stop it now."
    : "Keep it running: the network still needs it.";
  setNotice("leave", epoch?.former_member && `This node is no longer a member. ${advice}`);
  find("leave").className = epoch?.may_leave ? "notice good" : "notice";
  find("checkpoint-line").hidden = !epoch?.checkpoint;
  setText("checkpoint", epoch?.checkpoint ?? "");
}

/** @param {State} state */
function showTiles(state) {
  /** @param {(second: Second) => number} value */
  function rate(value) {
    const values = perSecond(state, RATE_SECONDS, value);
    return values.reduce((sum, one) => sum + one, 0) / (values.length || 1);
  }
  const runs = state.height !== null;
  const leader = nameOf(state, state.leader);
  const millis = perSecond(state, LATENCY_SECONDS, (one) => one.slowest_millis).findLast(Boolean);
  setText("height", wholeOrDash(state.height));
  setText("view", wholeOrDash(state.view));
  setText("leader", leader ? `leader: ${leader}` : "");
  setText("tps", runs ? whole(Math.round(rate((one) => one.transactions))) : "–");
  setText("bps", runs ? size(rate((one) => one.bytes)) : "–");
  setText("latency", millis ? latency(millis) : "–");
  setText("timeouts", wholeOrDash(state.timeouts));
  setText("pool", runs ? whole(state.pool_transactions) : "–");
}

/** @type {(state: State, isOld: boolean) => void} */
export function showOverview(state, isOld) {
  showEpoch(state);
  showL1(state);
  showTiles(state);
  showMembers(state, isOld);
  setNotice("detail", !isOld && !state.ready && find("upgrade").hidden && state.detail);
  draw(
    "chart-tps",
    perSecond(state, CHART_SECONDS, (one) => one.transactions),
    whole,
  );
  draw(
    "chart-latency",
    perSecond(state, CHART_SECONDS, (one) => one.slowest_millis),
    latency,
  );
  fill(
    find("blocks"),
    state.blocks.map((block) => blockRow(block, state)),
  );
}

// The overview's section on L1.
import { fill, find, make, setNotice, setText } from "./dom.js";
import { duration, whole, wholeOrDash } from "./format.js";

/** @import { L1, State } from "./types.js" */

/** The same age raises the alert HotShotL1Stale. */
const STALE_SECONDS = 1800;

/** @param {L1} l1 */
function showSettlement({ settlement, payer, problems }) {
  // The follower and the stake table have their own lines.
  const others = problems.filter(
    (it) => !["follower_failing", "stakes_failing"].includes(it.cause),
  );
  fill(
    find("l1-problems"),
    others.map((it) => make("p", `${it.area}: ${it.message}`, "notice bad")),
  );
  setText("l1-settled", wholeOrDash(settlement?.finalized_height));
  const age = settlement?.age_seconds;
  setText("l1-settled-age", typeof age === "number" ? `newest state ${duration(age)} old` : "");
  setText(
    "l1-balance",
    payer?.balance_wei ? (Number(payer.balance_wei) / 1e18).toFixed(3) + " ETH" : "–",
  );
  setText(
    "l1-gas",
    payer ? `${whole(payer.gas_last_day)} gas in 24 hours` : "this node has no payer",
  );
}

/** @param {L1} l1 */
function showStakes({ stake_table: stakes }) {
  find("l1-stakes").className = stakes?.problem ? "notice bad" : "quiet";
  const seal =
    stakes && stakes.seal !== null ? `, seal ${stakes.seal} with ${stakes.seats} seats` : "";
  setNotice("l1-stakes", stakes && `Stake table${seal}: ${stakes.problem ?? stakes.detail}`);
}

/** @param {State} state */
export function showL1(state) {
  const { l1 } = state;
  const { position } = l1;
  find("l1").hidden = !l1.following && !position && !l1.settlement && !l1.problems.length;
  showSettlement(l1);
  showStakes(l1);
  setNotice("l1-problem", l1.problem && `This node cannot follow L1: ${l1.problem}`);
  setText("l1-block", wholeOrDash(position?.number));
  setText("l1-age", position ? `${duration(l1.age_seconds)} old` : "no batch yet");
  find("l1-block").className = l1.age_seconds > STALE_SECONDS ? "bad" : "";
  setText("l1-delivered", `${whole(position?.next ?? 0)} delivered`);
  // Without a working provider, the node knows neither the inbox's length nor who agrees with it.
  const reads = l1.following && !l1.problem;
  setText("l1-undelivered", reads ? whole(l1.undelivered) : "–");
  const missing = state.members.filter((member) => l1.missing_signers.includes("0x" + member.key));
  setText("l1-missing", reads && state.member !== null ? whole(missing.length) : "–");
  find("l1-missing").className = missing.length ? "warn" : "";
  setText("l1-names", missing.map((member) => member.name).join(", "));
  setText("l1-dropped", l1.following ? whole(l1.dropped) : "–");
  const inbox = position
    ? `Inbox: ${position.inbox}`
    : "The first batch needs signatures from more than two thirds of the stake.";
  const source = " (this node has no --l1-inbox, and knows only what the chain has delivered)";
  setText("l1-inbox", inbox + (l1.following ? "" : source));
}

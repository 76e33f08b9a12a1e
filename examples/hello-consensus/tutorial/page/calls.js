// Makes the exchange's calls, and follows each to a definite outcome, also after a reload.
import { track } from "./activity.js";
import { RollupError } from "./hotshot.js";
import { element, ether, format, pause, sentence, time } from "./view.js";

/** @import { Entry } from "./activity.js" */
/** @import { Client, Outcome, PendingCall } from "./hotshot.js" */

export const FEE = 1n;
const CHARGED = `The fee of ${ether(FEE)} ETH was charged.`;

/** The height of the user's last call, so that no read is older. */
export let height = 0n;

/** @param {PendingCall["call"]} call */
export function titleOf(call) {
  const { side, quantity, price, gwei, order } = call?.fields ?? {};
  switch (call?.name) {
    case "Place":
      return `${side === "BUY" ? "Buy" : "Sell"} ${format(quantity)} gold at ${ether(price)} ETH`;
    case "Withdraw":
      return `Withdraw ${ether(gwei)} ETH`;
    case "Cancel":
      return `Cancel ${order.side.toLowerCase()} order ${format(order.rank).replace("-", "")} at ${ether(order.price)} ETH`;
    default:
      return call?.name ?? "A call";
  }
}

/** Says why a call has failed, in ether where the machine counts gwei. @param {RollupError} error */
function explain({ message, hasRun }) {
  const [, asset, has, needs] =
    message.match(/too little (cash|gold): has (\d+), needs (\d+)/) ?? [];
  /** @param {string} units */
  const amount = (units) =>
    asset === "cash" ? `${ether(BigInt(units))} ETH` : format(BigInt(units));
  const reason = asset
    ? `too little ${asset}: this needs ${amount(needs)}, and you can use at most ${amount(has)}`
    : message.replace(/^the state machine [^:]*: /, "");
  // A call pays even if it fails, unless the fee is what it has failed for.
  const hasPaid = hasRun && !(asset === "cash" && BigInt(needs) === FEE);
  return hasPaid ? `${sentence(reason)} ${CHARGED}` : reason;
}

/**
 * Waits for a call's outcome. While that is in doubt, it submits the same signed request again,
 * which runs at most once.
 * @param {Client} rollup @param {Entry} entry @param {Promise<Outcome>} outcome
 */
async function follow(rollup, entry, outcome) {
  for (;;) {
    try {
      const done = await outcome;
      if (done.height > height) height = done.height;
      return entry.note(CHARGED);
    } catch (error) {
      if (!(error instanceof RollupError)) throw error;
      const { request } = error;
      if (!error.inDoubt || !request) throw new Error(explain(error), { cause: error });
      const pending = rollup.pendingCalls().find((it) => it.request === request);
      if (pending) warn(rollup, entry, pending);
      outcome = pause().then(() => rollup.submit(request));
    }
  }
}

/** @param {Client} rollup @param {Entry} entry @param {PendingCall} pending */
function warn(rollup, entry, { request, expires }) {
  const unknown = "The outcome is not known yet.";
  if (Date.now() < expires.getTime())
    return entry.note(
      `${unknown} Do not sign it again: it can run until ${time(expires)}.`,
      [],
      "warning",
    );
  const onclick = () => (rollup.forgetCall(request), location.reload());
  const text = `${unknown} It may have run before ${time(expires)}; check your balances.`;
  entry.note(text, [element("button", ["Dismiss"], { onclick })], "warning");
}

/**
 * Makes a call. The client asks for a signature only if a simulation succeeds.
 * @param {Client} rollup @param {string} title @param {string} name
 * @param {() => object | Promise<object>} read returns the call's fields, or throws for bad input
 */
export const call = (rollup, title, name, read) =>
  track(title, ["checking", "signing", "submitting"], async (entry) => {
    const fields = { fee: FEE, ...(await read()) };
    if (rollup.pendingCalls().some((it) => titleOf(it.call) === titleOf({ name, fields })))
      throw new Error("the outcome of an equal call is not known yet; wait for it");
    await follow(rollup, entry, rollup.call(name, fields, entry.progress));
  });

/** Waits for a call of an earlier visit. @param {Client} rollup @param {PendingCall} pending */
export const resumeCall = (rollup, pending) =>
  track(titleOf(pending.call), ["submitting"], (entry) => {
    warn(rollup, entry, pending);
    return follow(rollup, entry, rollup.submit(pending.request));
  });

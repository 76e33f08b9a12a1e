// Follows the user's transactions on L1 to their outcome, also after a reload.
import { track } from "./activity.js";
import { RollupError } from "./hotshot.js";
import { element, ether, sentence } from "./view.js";

/** @import { Entry } from "./activity.js" */
/** @import { BridgeClient, Client, Deposit, Payout, Pending, Progress } from "./hotshot.js" */
/** @typedef {Client | BridgeClient} AnyClient */
/** @typedef {(progress: Progress) => Promise<Deposit | Payout>} Send */

/** @param {Pick<Pending, "kind" | "gwei">} payment */
const titleOf = ({ kind, gwei }) =>
  kind === "freeze"
    ? "Freeze the bridge"
    : `${kind[0].toUpperCase()}${kind.slice(1)} ${ether(gwei)} ETH`;

/** @param {string} label @param {() => unknown} onclick */
const choice = (label, onclick) => element("button", [label], { onclick });

/**
 * Shows a payment's steps. The last one is done only if the user's own transaction has succeeded.
 * @param {AnyClient} client @param {Pending["kind"]} kind @param {Entry} entry @param {Send} send
 * @returns {Promise<void>}
 */
export async function follow(client, kind, entry, send) {
  const already = `Already ${kind === "freeze" ? "frozen" : "paid"} by another transaction`;
  try {
    const outcome = await send((step, transaction) => {
      if (transaction) entry.note("");
      if (step === "finalizing" && !transaction)
        entry.replace(`${already}, which is not final yet.`);
      else entry.progress(step === "mining" && kind !== "deposit" ? "finalizing" : step);
    });
    if ("alreadyDone" in outcome && outcome.alreadyDone) return entry.replace(`${already}.`);
    if ("refunded" in outcome && outcome.refunded)
      throw new Error("the exchange has refused the deposit; claim its refund");
    entry.note("");
  } catch (error) {
    if (!(error instanceof RollupError && error.inDoubt && error.pending)) throw error;
    const id = error.pending;
    await new Promise((again) => {
      const text = `${sentence(error.message)} It may still take effect; do not send it again.`;
      entry.note(
        text,
        [choice("Check again", () => again(null)), dismiss("Dismiss", client, id)],
        "warning",
      );
    });
    entry.note("");
    return follow(client, kind, entry, (progress) => client.resume(id, progress));
  }
}

/** @param {string} label @param {AnyClient} client @param {string} id */
const dismiss = (label, client, id) => choice(label, () => (client.forget(id), location.reload()));

/**
 * Has the bridge pay, or freezes it.
 * @param {AnyClient} client @param {Pick<Pending, "kind" | "gwei">} payment @param {Send} send
 */
export const payOut = (client, payment, send) =>
  track(titleOf(payment), ["checking", "signing", "finalizing"], async (entry) => {
    await client.switchChain();
    await follow(client, payment.kind, entry, send);
  });

/** Waits for a transaction of an earlier visit. @param {AnyClient} client @param {Pending} payment */
export const resume = (client, { id, kind, gwei, transaction }) =>
  track(
    titleOf({ kind, gwei }),
    kind === "deposit" ? ["mining", "delivering"] : ["finalizing"],
    (entry) => {
      if (!transaction)
        entry.note("The wallet was asked before.", [dismiss("I did not approve it", client, id)]);
      return follow(client, kind, entry, (progress) => client.resume(id, progress));
    },
  );

/** Whether this or another tab waits for such a transaction. @param {AnyClient} client @param {Pending["kind"]} kind @param {bigint} [index] */
export const isPending = (client, kind, index) =>
  client.pending().some((it) => it.kind === kind && (index === undefined || it.index === index));

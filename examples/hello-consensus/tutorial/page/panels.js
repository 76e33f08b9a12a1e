// Reads the rollup's state, and shows it.
import { call, height, titleOf } from "./calls.js";
import { isPending, payOut } from "./payments.js";
import { $, button, element, ether, format, row, show } from "./view.js";

/** @import { Client } from "./hotshot.js" */

const ROWS = 6; // of withdrawals, and of each side of the book

/** @param {Client} rollup */
export async function showOrders(rollup) {
  /** @type {Record<string, Map<bigint, bigint>>} */
  const levels = { BUY: new Map(), SELL: new Map() };
  const own = [];

  for await (const { key, value } of rollup.rows("orders", height)) {
    const { side, price, rank } = key;
    levels[side].set(price, (levels[side].get(price) ?? 0n) + value.quantity);
    // Prices ascend, so the worst bid is the first, and the worst ask the last.
    if (levels[side].size > ROWS) {
      levels[side].delete(side === "BUY" ? levels.BUY.keys().next().value : price);
    }
    if (value.owner !== rollup.account) continue;
    const text = `${side.toLowerCase()} ${format(value.quantity)} at ${ether(price)}`;
    const fields = { order: key };
    const cancel = () => call(rollup, titleOf({ name: "Cancel", fields }), "Cancel", () => fields);
    own.push(row([text, button("Cancel", `order-${side}-${rank}`, cancel)]));
  }
  const best = ["BUY", "SELL"]
    .flatMap((name) => [...levels[name]].map(([price, gold]) => ({ name, price, gold })))
    .reverse();
  const most = Math.max(...best.map(({ gold }) => Number(gold)));
  const book = best.map(({ name, price, gold }) => {
    const level = row([name.toLowerCase(), ether(price), format(gold)], { className: name });
    level.style.setProperty("--depth", `${(100 * Number(gold)) / most}%`);
    return level;
  });
  show("book", book);
  show("orders", own);
}

/** Returns how much of an asset is free, and how much open orders hold. @param {Client} rollup @param {"cash" | "gold"} asset */
export async function balance({ get, account }, asset) {
  const all = await get(asset, account, height);
  const held = await get(`${asset}_reserved`, account, height);
  /** @type {bigint[]} */
  const [total, reserved] = [all.value ?? 0n, held.value ?? 0n];
  // The two entries may be of different blocks.
  return { free: total > reserved ? total - reserved : 0n, reserved, height: all.height };
}

/** @param {Client} rollup */
export async function showBalances(rollup) {
  const [cash, gold] = [await balance(rollup, "cash"), await balance(rollup, "gold")];
  $("cash").textContent = ether(cash.free);
  $("gold").textContent = format(gold.free);
  $("cash-reserved").textContent = cash.reserved ? `and ${ether(cash.reserved)} in orders` : "";
  $("gold-reserved").textContent = gold.reserved ? `and ${format(gold.reserved)} in orders` : "";
  return cash.height;
}

/** @param {Client} rollup */
export async function showWithdrawals(rollup) {
  const rows = [];
  for await (const { index, gwei, refundOf, claim } of rollup.withdrawals(height)) {
    const text = `${ether(gwei)} ETH ${refundOf === null ? "withdrawn" : "refunded"}`;
    const state =
      claim && !isPending(rollup, "claim", index)
        ? button("Claim", `claim-${index}`, () =>
            payOut(rollup, { kind: "claim", gwei }, (progress) => rollup.claim(claim, progress)),
          )
        : element("span", [claim ? "Being claimed" : "Waits for L1"], { className: "note" });
    rows.push(row([text, state]));
    if (rows.length === ROWS) break;
  }
  show("claims", rows);
}

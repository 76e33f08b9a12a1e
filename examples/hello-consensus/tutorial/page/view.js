// The elements of the page, and the progress of its actions.
import { RollupError, formatUnits, parseUnits } from "./hotshot.js";

const STEPS = {
  connecting: "Allow in the wallet",
  signing: "Sign in the wallet",
  mining: "Mined on L1",
  delivering: "Credited on the rollup",
  submitting: "Final on the rollup",
  confirming: "Confirmed on L1",
};

/** @typedef {keyof typeof STEPS} Step */
/** @typedef {(progress: (step: Step) => void) => Promise<unknown>} Action */

/** @param {string} id */
export const $ = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

/** @param {bigint} number */
export const format = (number) => number.toLocaleString("en");

/** @param {bigint} gwei */
export const ether = (gwei) => formatUnits(gwei, 9);

/** Reads a field in units of its last decimal. It never rounds. @param {string} id */
export function number(id, decimals = 9) {
  const text = $(id).value.trim();
  if (!new RegExp(`^(?=.*[1-9])\\d*(\\.\\d{0,${decimals}})?$`).test(text)) {
    const kind = decimals
      ? `a positive number such as 0.5, with up to ${decimals} decimals`
      : "a whole number above 0";
    throw new Error(`the ${id} must be ${kind}`);
  }
  return parseUnits(text, decimals);
}

/**
 * Strings become text nodes, so nothing from a user or a node is ever parsed as HTML.
 * @param {string} tag @param {(Node | string)[]} children
 */
export function element(tag, children, properties = {}) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children);
  return node;
}

/** @param {(Node | string)[]} cells */
export const row = (cells, properties = {}) =>
  element(
    "tr",
    cells.map((cell) => element("td", [cell])),
    properties,
  );

/** Leaves equal rows alone, so that a button keeps its focus. @param {string} id @param {Node[]} rows */
export function show(id, rows) {
  const old = $(id).children;
  if (old.length !== rows.length || rows.some((each, i) => !each.isEqualNode(old[i]))) {
    $(id).replaceChildren(...rows);
  }
}

// A double click would ask the wallet twice, and the second prompt would look like a retry.
addEventListener("click", (event) => event.detail > 1 && event.stopPropagation(), {
  capture: true,
});

/** @type {Set<string>} */
const running = new Set();

/**
 * A button that is disabled while its action runs.
 * @param {string} label @param {string} id @param {() => Promise<unknown>} action
 */
export function button(label, id, action) {
  async function onclick() {
    running.add(id);
    $(id).disabled = true;
    await action();
    running.delete(id);
  }
  return element("button", [label], { id, onclick, disabled: running.has(id) });
}

/**
 * Runs an action, and shows its steps and its failure.
 * @param {string} title @param {Step[]} steps @param {Action} action
 * @param {(error: RollupError) => Record<string, () => unknown>} remedies buttons for a doubt
 */
export async function track(title, steps, action, remedies = () => ({})) {
  const items = steps.map((step) => element("li", [STEPS[step]]));
  const entry = element("li", [element("span", [title]), element("ol", items)]);
  $("activity").prepend(entry);
  let current = 0;
  /** @param {string} state */
  const mark = (state) =>
    items.forEach((item, i) => {
      if (i > current) item.removeAttribute("class");
      else item.className = i < current ? "done" : state;
    });
  try {
    mark("current");
    await action((step) => {
      current = steps.indexOf(step);
      mark("current");
    });
    current = steps.length - 1;
    mark("done");
  } catch (error) {
    mark("failed");
    const reason = /** @type {Error} */ (error).message.replace(/^the state machine [^:]*: /, "");
    const inDoubt = error instanceof RollupError && error.inDoubt;
    const advice = inDoubt ? ". It may still take effect; do not sign it again." : "";
    entry.append(element("p", [reason + advice], { role: "alert" }));
    for (const [label, remedy] of Object.entries(inDoubt ? remedies(error) : {})) {
      entry.append(element("button", [label], { onclick: () => (entry.remove(), remedy()) }));
    }
  }
}

// The elements that both pages are made of.
import { formatUnits, parseUnits } from "./hotshot.js";

/** @param {string} id */
export const $ = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

/** @param {bigint} number */
export const format = (number) => number.toLocaleString("en");

/** @param {bigint} gwei */
export const ether = (gwei) => formatUnits(gwei, 9);

/** @param {Date} date */
export const time = (date) => date.toLocaleString("en", { dateStyle: "medium", timeStyle: "long" });

export const pause = () => new Promise((resolve) => setTimeout(resolve, 1500));

/** Reads a field in units of its last decimal. It never rounds. @param {string} id */
export function number(id, most = 2n ** 63n - 1n, decimals = 9) {
  const text = $(id).value.trim();
  if (!new RegExp(`^(?=.*[1-9])\\d*(\\.\\d{0,${decimals}})?$`).test(text)) {
    const kind = decimals
      ? `a positive number such as 0.5, with up to ${decimals} decimals`
      : "a whole number above 0";
    throw new Error(`the ${id} must be ${kind}`);
  }
  const value = parseUnits(text, decimals);
  if (value > most)
    throw new Error(`the ${id} must be at most ${decimals ? `${ether(most)} ETH` : format(most)}`);
  return value;
}

/** Gives a message a capital letter and one full stop. @param {string} text */
export const sentence = (text) =>
  text.replace(/^\w/, (first) => first.toUpperCase()).replace(/\.?\s*$/, ".");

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
 * Lets a button start an action, but not again while that runs. Unlike a disabled button, it keeps
 * the focus.
 * @param {HTMLElement} node @param {() => Promise<unknown>} action
 */
export function bind(node, action) {
  node.ariaDisabled = `${running.has(node.id)}`;
  node.onclick = async () => {
    if (running.has(node.id)) return;
    running.add(node.id);
    node.ariaDisabled = "true";
    await action();
    running.delete(node.id);
    $(node.id)?.setAttribute("aria-disabled", "false");
  };
  return node;
}

/** @param {string} label @param {string} id @param {() => Promise<unknown>} action */
export const button = (label, id, action) => bind(element("button", [label], { id }), action);

/** The last failure of each task that has not succeeded since. @type {Map<unknown, string>} */
const problems = new Map();

/**
 * Runs a task, and shows its failure until it succeeds. Returns its result, or undefined.
 * @template T @param {() => Promise<T>} task
 */
async function report(task) {
  try {
    const result = await task();
    problems.delete(task);
    return result;
  } catch (error) {
    problems.set(task, sentence(/** @type {Error} */ (error).message));
  } finally {
    $("problem").textContent = [...new Set(problems.values())].join(" ");
  }
}

/** Repeats a task until it has a result. @template T @param {() => Promise<T>} task */
export async function retry(task) {
  for ($("problem").textContent = ""; ; await pause()) {
    const result = await report(task);
    if (result) return result;
  }
}

/** Repeats each task in its own loop, so that a slow one delays no other. @param {(() => Promise<unknown>)[]} tasks */
export function repeat(...tasks) {
  tasks.forEach(async (task) => {
    for (; ; await pause()) await report(task);
  });
}

// Builds and updates elements. What users have submitted is only ever put into text nodes.

/** @typedef {Node | string | (Node | string)[]} Content */

/** @param {string} id */
export const find = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Content} content
 * @param {string} [className]
 */
export function make(tag, content, className) {
  const element = document.createElement(tag);
  element.append(...[content].flat());
  if (className) element.className = className;
  return element;
}

/** @type {(text: string, href: string) => HTMLAnchorElement} */
export const link = (text, href) => Object.assign(make("a", text), { href });

/** @type {(content: Content, title: string) => HTMLElement} */
export const rowTitle = (content, title) =>
  Object.assign(make("th", content), { scope: "row", title });

/** @type {(id: string, text: string) => void} */
export function setText(id, text) {
  if (find(id).textContent !== text) find(id).textContent = text;
}

/**
 * Shows an element with a text, or hides it if there is none.
 * @type {(id: string, text: string | false | null | undefined) => void}
 */
export function setNotice(id, text) {
  find(id).hidden = !text;
  setText(id, text || "");
}

/** @type {Node | null} The node on which a button or finger is down. */
let pressed = null;

/** @type {Map<Element, Element[]>} The updates that wait for its release. */
const held = new Map();

addEventListener("pointerdown", (event) => (pressed = /** @type {Node} */ (event.target)));
for (const end of ["pointerup", "pointercancel", "contextmenu", "blur"]) {
  addEventListener(end, () => {
    const released = pressed;
    // The click follows the release, on a touch screen after a moment.
    setTimeout(() => {
      if (pressed !== released) return;
      pressed = null;
      held.forEach((children, parent) => fill(parent, children));
    }, 100);
  });
}

/**
 * Replaces an element's children if they differ, and keeps the focus on the same link. It waits
 * while the user presses on one of them, because the click would be lost.
 * @type {(parent: Element, children: Element[]) => void}
 */
export function fill(parent, children) {
  if (parent.contains(pressed)) {
    held.set(parent, children);
    return;
  }
  held.delete(parent);
  const old = parent.children;
  if (old.length === children.length && children.every((it, i) => it.isEqualNode(old[i]))) return;
  const focused =
    parent.contains(document.activeElement) && document.activeElement?.getAttribute("href");
  parent.replaceChildren(...children);
  const links = focused ? [...parent.querySelectorAll("a")] : [];
  links.find((it) => it.getAttribute("href") === focused)?.focus({ preventScroll: true });
}

// The list of the user's actions, each with its steps and its outcome.
import { $, element, sentence } from "./view.js";

const STEPS = {
  connecting: "Allow in the wallet",
  checking: "Check",
  signing: "Sign in the wallet",
  mining: "Mined on L1",
  delivering: "Credited on the rollup",
  submitting: "Final on the rollup",
  finalizing: "Final on L1",
};

/** @typedef {keyof typeof STEPS} Step */

export class Entry {
  #steps;
  #current = 0;
  #list;
  #note = element("p", []);

  /** @param {string} title @param {Step[]} steps */
  constructor(title, steps) {
    this.#steps = steps;
    this.#list = element(
      "ol",
      steps.map((step) => element("li", [STEPS[step]])),
    );
    $("activity").prepend(element("li", [element("span", [title]), this.#list, this.#note]));
    this.#mark("current");
  }

  /** Marks the steps before this one as done. @param {Step} step */
  progress = (step) => {
    if (this.#steps.includes(step)) this.#current = this.#steps.indexOf(step);
    this.#mark("current");
  };

  /** Shows a text beside the steps, in place of the last one. @param {string} text @param {Node[]} buttons */
  note(text, buttons = [], className = "") {
    const note = element("p", [text, ...buttons], { className });
    if (note.isEqualNode(this.#note)) return;
    this.#note.replaceWith(note);
    this.#note = note;
  }

  /** Shows a text in place of the steps. @param {string} text */
  replace(text) {
    this.#list.replaceChildren();
    this.note(text);
  }

  /** Runs an action, and marks its last step as done or its current one as failed. @param {(entry: Entry) => Promise<unknown>} action */
  async run(action) {
    try {
      await action(this);
      this.#current = this.#steps.length - 1;
      this.#mark("done");
    } catch (error) {
      this.#mark("failed");
      this.note(sentence(/** @type {Error} */ (error).message));
      this.#note.role = "alert";
    }
  }

  /** @param {string} state */
  #mark(state) {
    [...this.#list.children].forEach((item, i) => {
      if (i > this.#current) item.removeAttribute("class");
      else item.className = i < this.#current ? "done" : state;
    });
  }
}

/** @param {string} title @param {Step[]} steps @param {(entry: Entry) => Promise<unknown>} action */
export const track = (title, steps, action) => new Entry(title, steps).run(action);

// The page of one node: shows whether its values are current, and chooses what to show.
import { watch } from "./connection.js";
import { fill, find, link, make, setNotice, setText } from "./dom.js";
import { pages } from "./explorer.js";
import { duration } from "./format.js";
import { nameOf } from "./members.js";
import { showOverview } from "./overview.js";
import { ask, Failure } from "./requests.js";

/** @import { Report } from "./connection.js" */
/** @import { Page } from "./explorer.js" */

const RELOAD_MILLIS = 2000;

/** @type {number | undefined} The start time of the node whose version the page shows. */
let versionOf;

/** @param {Report} report */
function show({ state, ageMillis, isOld, refusal }) {
  if (!state && !isOld) return;
  const cause = refusal
    ? `This node has refused the connection: ${refusal}.`
    : "Cannot reach this node.";
  setNotice("old-cause", isOld && `${cause} This page keeps trying.`);
  setText("old-age", state ? `The last update is ${duration(ageMillis / 1000)} old.` : "");
  find("old").hidden = !isOld;
  document.body.classList.toggle("old", isOld);
  const status = isOld ? "unreachable" : state?.ready ? "ready" : "not ready";
  setText("status", status);
  find("status").className = status === "ready" ? "pill good" : "pill bad";
  const name = (state && nameOf(state, state.member)) ?? location.host;
  setText("name", name);
  document.title = `${name}${status === "ready" ? "" : ` (${status})`} – HotShot`;
  if (!state) return;
  showOverview(state, isOld);
  if (!isOld && versionOf !== state.since) {
    versionOf = state.since;
    showVersion();
  }
}

async function showVersion() {
  /** @type {{ name: string, version: string } | null} */
  const program = await ask("version").catch(() => null);
  setText("version", program ? `${program.name} ${program.version}` : "");
}

/** @param {string} part of the address, which may have a stray % */
function decode(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** @type {(error: unknown) => Page} */
function failurePage(error) {
  const failure =
    error instanceof Failure ? error : new Failure("Cannot show this page", `${error}`, true);
  const retry = failure.isFinal ? [] : [make("p", "This page keeps trying.", "quiet")];
  const back = make("p", link("Back to the overview", "#/"));
  return {
    content: [make("h1", failure.title), make("p", failure.message), ...retry, back],
    canChange: !failure.isFinal,
  };
}

let visits = 0;

/** Shows the page that the address names, and loads it again for as long as it can change. */
async function route() {
  const visit = ++visits;
  const [, name = "", ...path] = location.hash.split("/").map(decode);
  const isOverview = !Object.hasOwn(pages, name);
  find("overview").hidden = !isOverview;
  find("page").hidden = isOverview;
  if (isOverview) return;
  find("page").replaceChildren(make("p", "Loading…", "quiet"));
  find("main").focus({ preventScroll: true });
  scrollTo(0, 0);
  while (visit === visits) {
    const page = await pages[name](...path).catch(failurePage);
    if (visit !== visits) return;
    if (page.redirect) return location.replace(page.redirect);
    fill(find("page"), page.content);
    if (!page.canChange) return;
    await new Promise((resolve) => setTimeout(resolve, RELOAD_MILLIS));
  }
}

find("search").onsubmit = (event) => {
  event.preventDefault();
  const query = /** @type {HTMLInputElement} */ (find("query")).value.trim();
  if (!query) return;
  const address = `#/search/${encodeURIComponent(query.toWellFormed())}`;
  if (location.hash === address) route();
  else location.hash = address;
};

// Following this link would replace the address of the page that is shown.
find("skip").onclick = (event) => {
  event.preventDefault();
  find("main").focus();
};

addEventListener("hashchange", route);
route();
watch(show);

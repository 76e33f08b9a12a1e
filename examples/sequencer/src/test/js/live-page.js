// Uses the live page of a running demo in Chromium. The tests run in order, and the last ones
// disturb the network. Arguments: Chromium, the demo's script, and the demo's first port.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { after, afterEach, test } from "node:test";
import { promisify } from "node:util";
import { chromium } from "playwright-core";

/** Every wait ends with its condition. This only ends a test that has failed. */
const TIMEOUT = 90_000;

/** The page must notice silence after 3 seconds. The rest allows for a busy machine. */
const NOTICE = 15_000;

const [executablePath, script, firstPort] = process.argv.slice(2);
const portOf = (number) => Number(firstPort) + number;
const demo = async (...words) => (await promisify(execFile)(script, words)).stdout;

const args = ["--disable-gpu", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];
const browser = await chromium.launch({ executablePath, args, timeout: TIMEOUT });
const context = await browser.newContext({ viewport: { width: 1200, height: 1400 } });
context.setDefaultTimeout(TIMEOUT);
const errors = [];
context.on("weberror", (it) => errors.push(it.error()));
after(() => browser.close());
afterEach(async () => {
  await Promise.all(context.pages().map((page) => page.close()));
  assert.deepEqual(errors.splice(0), []);
});

/** Waits until an element is visible with a text. */
const shows = (page, selector, hasText, timeout) =>
  page.locator(selector, { hasText }).first().waitFor({ timeout });

async function open(port) {
  const page = await context.newPage();
  await page.goto(`http://127.0.0.1:${port}/`);
  await shows(page, "#status", /^ready$/);
  return page;
}

async function search(page, query) {
  await page.fill("#query", query);
  await page.press("#query", "Enter");
}

/** Submits payloads to sequencer-1, and returns their hashes. */
async function submit(namespace, payloads) {
  const body = payloads.map((it) => ({ namespace, payload: Buffer.from(it).toString("base64") }));
  const url = `http://127.0.0.1:${portOf(1)}/v0/submit/batch`;
  const answer = await (await fetch(url, { method: "POST", body: JSON.stringify(body) })).json();
  assert.ok(answer.results, JSON.stringify(answer));
  return answer.results.map((it) => it.hash);
}

async function pidsOf(...names) {
  const status = await demo("status");
  return names.map((name) => Number(new RegExp(`^${name} .* pid (\\d+)`, "m").exec(status)[1]));
}

const screenshot = (page, name) =>
  page.screenshot({ path: `${import.meta.dirname}/screenshots/${name}.png`, fullPage: true });

const memberStatus = (name) => `#members tr:has(th:has-text("${name}")) > td:nth-child(2)`;
const run = Date.now();

test("a phone shows each member's status and votes without overlap", async () => {
  const page = await open(portOf(1));
  await page.setViewportSize({ width: 360, height: 700 });
  await page.emulateMedia({ colorScheme: "dark" });
  await shows(page, "#members td", "voting");
  await screenshot(page, "phone");
  const faults = await page.evaluate(() => {
    // A young network has fewer than the 40 certificates that the page can show.
    for (const votes of document.querySelectorAll(".votes")) {
      while (votes.children.length < 40) votes.append(document.createElement("i"));
    }
    const boxes = [...document.querySelectorAll("#members :is(th, td)")]
      .filter((cell) => cell.checkVisibility())
      .map((cell) => {
        const content = new Range();
        content.selectNodeContents(cell);
        return Object.assign(content.getBoundingClientRect(), { html: cell.outerHTML });
      });
    const overlap = (a, b) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    const isFaulty = (a) => a.right > innerWidth || boxes.some((b) => a !== b && overlap(a, b));
    return boxes.filter(isFaulty).map((it) => it.html);
  });
  assert.deepEqual(faults, []);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  await search(page, "0x" + "ab".repeat(32));
  await shows(page, "#page h1", "Not found");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
});

test("the members have the demo's names, and their votes are aligned", async () => {
  const page = await open(portOf(2));
  assert.equal(await page.title(), "sequencer-2 – HotShot");
  await shows(page, "#members th", "sequencer-2 this node");
  const bars = await page.evaluate(() =>
    [...document.querySelectorAll(".votes")].map((it) => it.children.length),
  );
  assert.deepEqual(bars, Array(5).fill(bars[0]));
  await screenshot(page, "desktop");
});

test("a slow click opens the block, and the skip link stays on its page", async () => {
  const page = await open(portOf(1));
  await shows(page, "#blocks a", /\d/);
  const { x, y } = await page.evaluate(() =>
    document.querySelector("#blocks a").getBoundingClientRect().toJSON(),
  );
  await page.mouse.move(x + 4, y + 8);
  await page.mouse.down();
  const pressed = await page.locator("#blocks a").first().innerText();
  const height = await page.innerText("#height");
  await page.locator("#height", { hasNotText: new RegExp(`^${height}$`) }).waitFor();
  await page.mouse.up();
  await shows(page, "#page h1", `Block ${pressed}`);
  await shows(page, "#page dd", /^sequencer-\d, sequencer-\d/);
  const address = page.url();
  await page.press(".skip", "Enter");
  assert.equal(page.url(), address);
});

test("each payload is labelled, and complete on request", async () => {
  const page = await open(portOf(1));
  const [text, long] = ["漢".repeat(1500), "x".repeat(5000)];
  const hashes = await submit(run, [text, [0xde, 0xad, 0xbe, 0xef], long, ""]);
  await search(page, `"${hashes[0]}"`);
  await shows(page, "#page dd", "Text (4,500 bytes)" + text);
  await search(page, hashes[1].slice(2));
  await shows(page, "#page dd", "Binary, shown as hex (4 bytes)deadbeef");
  await search(page, hashes[2]);
  await page.getByRole("button", { name: "Show all" }).click();
  assert.equal(await page.innerText("#page pre"), long);
  await search(page, hashes[3]);
  await shows(page, "#page dd", "Empty");
});

test("a search finds what appears later, and lists have pages", async () => {
  const page = await open(portOf(1));
  const namespace = run + 1;
  await search(page, namespace.toLocaleString("en"));
  await shows(page, "#page h1", "Not found");
  const payloads = Array.from({ length: 250 }, (_, i) => `item ${i}`);
  const hashes = await submit(namespace, payloads);
  await shows(page, "#page h1", `Namespace ${namespace}`);
  for (const hash of hashes) {
    const url = `http://127.0.0.1:${portOf(1)}/v0/submit/status/${hash}`;
    while ((await (await fetch(url)).json()).status !== "decided");
  }
  await page.reload();
  const listed = [];
  for (const length of [100, 100, 50]) {
    if (listed.length) await page.getByRole("link", { name: "Older transactions" }).click();
    await page.waitForFunction((seen) => {
      const first = document.querySelector("#page td a");
      return first && !seen.includes(first.hash);
    }, listed);
    const links = page.locator("#page td:first-child a");
    assert.equal(await links.count(), length);
    listed.push(...(await links.evaluateAll((all) => all.map((it) => it.hash))));
  }
  assert.deepEqual(new Set(listed), new Set(hashes.map((hash) => `#/transaction/${hash}`)));
});

test("odd addresses, the genesis and a proxy's error", async () => {
  const page = await open(portOf(1));
  const go = (address) => page.evaluate((it) => (location.hash = it), address);
  await go("#/search/100%");
  await shows(page, "#page h1", "Invalid search");
  await go("#/block/0");
  await shows(page, "#page h1", "Block 0");
  assert.doesNotMatch(await page.innerText("#page"), /1970|Proposed/);
  await page.route("**/v0/**", (route) => route.fulfill({ status: 502, body: "Bad Gateway" }));
  await go("#/block/1");
  await shows(page, "#page h1", "Cannot reach this node");
  await page.unrouteAll();
  await shows(page, "#page h1", "Block 1");
});

test("a connection that stays silent is reported and replaced", async (t) => {
  const sockets = [];
  const proxy = createServer((client) => {
    const node = connect(portOf(1), "127.0.0.1");
    client.pipe(node).pipe(client);
    sockets.push(...[client, node].map((it) => it.on("error", () => it.destroy())));
  });
  t.after(() => [proxy.close(), sockets.forEach((it) => it.destroy())]);
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const page = await open(proxy.address().port);
  sockets.forEach((it) => it.unpipe());
  await shows(page, "#status", "unreachable", NOTICE);
  await shows(page, "#old", /Cannot reach this node.* \d+ s old/);
  await shows(page, "#status", /^ready$/);
  assert.ok(await page.locator("#old").isHidden());
});

test("a hung node's values are marked as old, and a transaction waits for a quorum", async () => {
  const [other, page] = [await open(portOf(1)), await open(portOf(4))];
  const pids = await pidsOf("sequencer-4", "sequencer-5");
  pids.forEach((pid) => process.kill(pid, "SIGSTOP"));
  try {
    const [hash] = await submit(run, ["without a quorum"]);
    await shows(page, "#status", "unreachable", NOTICE);
    await shows(page, "#old", / \d+ s old/);
    assert.doesNotMatch(await page.innerText("#members"), /voting/);
    await screenshot(page, "old");
    await search(other, hash);
    await shows(other, "#page dd", "pending");
  } finally {
    pids.forEach((pid) => process.kill(pid, "SIGCONT"));
  }
  await shows(page, "#status", /^ready$/);
  await shows(other, "#page dd", "decided");
});

test("a killed node is unreachable, and its page recovers when it returns", async () => {
  const [other, page] = [await open(portOf(1)), await open(portOf(4))];
  const [hash] = await submit(run, ["before the kill"]);
  process.kill((await pidsOf("sequencer-4"))[0], "SIGKILL");
  try {
    await shows(page, "#status", "unreachable", NOTICE);
    await search(page, hash);
    await shows(page, "#page h1", "Cannot reach this node");
    await shows(other, memberStatus("sequencer-4"), "offline");
  } finally {
    await demo("start", "sequencer-4");
  }
  await shows(page, "#page pre", "before the kill");
  await shows(page, "#status", /^ready$/);
  await shows(other, memberStatus("sequencer-4"), /voting|in no|lagging/);
});

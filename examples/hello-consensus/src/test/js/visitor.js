// A user of the tutorial's pages in Chromium, with a wallet.
import assert from "node:assert/strict";
import { chromium } from "playwright-core";
import { mnemonicToAccount } from "viem/accounts";
import { MetaMask } from "./metamask.js";

/** Every wait ends with its condition. This only ends a test that has failed. */
export const TIMEOUT = 240_000;

/** The entries of the activity, without the trades, which can appear at any time. */
const ACTIONS = '//*[@id="activity"]/li[not(starts-with(., "Bought") or starts-with(., "Sold"))]';

/** Returns one of anvil's test accounts. */
export const account = (addressIndex) =>
  mnemonicToAccount(`${"test ".repeat(11)}junk`, { addressIndex });

export function launch(executablePath) {
  const args = ["--disable-gpu", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];
  return chromium.launch({ executablePath, args, timeout: TIMEOUT });
}

/** One tab. The tabs of a context share their storage and their wallet. */
export class Visitor {
  constructor(page, wallet, faults) {
    Object.assign(this, { page, wallet, faults, entries: page.locator("#activity > li") });
  }

  /** Opens a blank tab in a new context. `faults` gets uncaught errors and foreign requests. */
  static async create(browser, origin, user, l1) {
    const context = await browser.newContext({ viewport: { width: 1040, height: 600 } });
    context.setDefaultTimeout(TIMEOUT);
    const faults = [];
    context.on("weberror", (it) => faults.push(it.error()));
    await context.route(
      (target) => target.origin !== origin,
      (route) => (faults.push(route.request().url()), route.abort()),
    );
    // The node's policy blocks most such requests before they are made.
    await context.exposeFunction("blocked", (target) => faults.push(target));
    await context.addInitScript(() =>
      addEventListener("securitypolicyviolation", (event) => window.blocked(event.blockedURI)),
    );
    return new Visitor(await context.newPage(), new MetaMask(context, user, l1), faults);
  }

  /** Installs the wallet, opens a page, and connects them. */
  async connect(url) {
    await this.wallet.install();
    await this.page.goto(url);
    await this.press("Connect wallet");
    await this.succeed("MetaMask");
  }

  async secondTab() {
    const page = await this.page.context().newPage();
    await page.goto(this.page.url());
    return new Visitor(page, this.wallet, this.faults);
  }

  button = (name) => this.page.getByRole("button", { name, exact: true });

  press = (name) => this.button(name).click();

  /** Returns the newest entry of the activity that has this text. */
  entry = (hasText) => this.entries.filter({ hasText }).first();

  /** Returns the entry of an action by its number, from 0 for the oldest. */
  action = (number) => this.page.locator(`(${ACTIONS})[last() - ${number}]`);

  /** Fills in fields, presses a button, and returns the entry of the action that it starts. */
  async start(name, fields = {}) {
    for (const [field, text] of Object.entries(fields)) await this.page.fill(`#${field}`, text);
    const earlier = await this.page.locator(ACTIONS).count();
    await this.press(name);
    return this.action(earlier);
  }

  /** Returns the error that an action ends with. */
  async outcome(entry) {
    await entry.locator(".done:last-child, .failed").waitFor();
    return (await entry.getByRole("alert").allTextContents()).join();
  }

  attempt = async (name, fields) => this.outcome(await this.start(name, fields));

  succeed = async (name, fields) => assert.equal(await this.attempt(name, fields), "", name);

  /** Waits until an element's text is this one, or matches this pattern. */
  shows(id, text) {
    console.log(`waiting for #${id} to show "${text}"`);
    function isShown([id, text]) {
      const shown = document.getElementById(id).innerText.replace(/\s+/g, " ").trim();
      return typeof text === "string" ? shown === text : text.test(shown);
    }
    return this.page.waitForFunction(isShown, [id, text], { polling: 200 });
  }

  screenshot = (name) => this.page.screenshot({ path: `screenshots/${name}.png`, fullPage: true });

  /** Saves a screenshot at a phone's width, and checks that the page fits it. */
  async screenshotOnPhone(name) {
    const size = this.page.viewportSize();
    await this.page.setViewportSize({ width: 360, height: 700 });
    await this.page.emulateMedia({ colorScheme: "dark" });
    await this.screenshot(name);
    assert.equal(await this.page.evaluate(() => document.documentElement.scrollWidth), 360);
    await this.page.setViewportSize(size);
    await this.page.emulateMedia({ colorScheme: "light" });
  }

  /** Runs a script that must cause no fault, shows the page if it fails, and closes the tabs. */
  async run(name, script) {
    try {
      await script(this);
      assert.deepEqual(this.faults, []);
    } catch (error) {
      console.log(this.faults, await this.page.innerText("body"));
      await this.screenshot(`failed-${name.replace(/\W+/g, "-")}`);
      throw error;
    } finally {
      await this.page.context().close();
    }
  }
}

// Checks that the exchange's page tells the truth when something goes wrong.
// Arguments: Chromium's path, and the first port of the exchange's `dev`, after browser.js.
import assert from "node:assert/strict";
import { after, describe, test } from "node:test";
import { createTestClient, http, parseEther, walletActions } from "viem";
import { connect } from "./hotshot.js";
import { sleep } from "./time.js";
import { TIMEOUT, Visitor, account, launch } from "./visitor.js";

const [executablePath, port] = process.argv.slice(2);
const [url, node] = [0, 1].map((i) => `http://127.0.0.1:${Number(port) + i}`);
const transport = http(url, { timeout: TIMEOUT, retryCount: 0 });
const anvil = createTestClient({ mode: "anvil", transport }).extend(walletActions);
const info = await (await fetch(`${node}/v0/info`)).json();
const l1 = { bridge: info.bridge, chainId: info.l1_chain_id, url };
const clientOf = (wallet) =>
  connect({ nodes: [node], genesisHash: info.genesis_hash, l1, wallet, timeout: TIMEOUT });
const bank = await clientOf(account(1));
const browser = await launch(executablePath);
after(() => browser.close());

const SIGN = "eth_signTypedData_v4";
const SEND = "eth_sendTransaction";
const REJECTED = { error: { code: 4001, message: "denied" } };
const CHARGED = "The fee of 0.000000001 ETH was charged.";
/** A bid below all of browser.js. */
const BID = { quantity: "1", price: "0.1" };
let users = 0;

/** Runs a test as a new user, who has one ether of cash, and a `client` outside the browser. */
function asUser(name, script) {
  const user = account(10 + users++);
  test(name, async () => {
    await anvil.setBalance({ address: user.address, value: parseEther("10") });
    await bank.call("Send", { fee: 1n, asset: "CASH", to: user.address, amount: 10n ** 9n });
    const client = await clientOf(user);
    const visitor = await Visitor.create(browser, node, user, l1);
    await visitor.run(name, async () => {
      await visitor.connect(node);
      await visitor.succeed("Switch network");
      await visitor.shows("cash", "1");
      await script(visitor, client, user);
    });
  });
}

const failedStep = (entry) => entry.locator(".failed").innerText();

// The first test mostly waits, so the others run beside it, one at a time. It does not use L1.
describe("the page", { concurrency: 2 }, () => {
  asUser("says of an expired call that it has run, or that it never will", async (v) => {
    // With this clock, a request has only 20 of its 600 seconds left.
    await v.page.evaluate(() => {
      window.now = Date.now;
      Date.now = () => window.now() - 580_000;
    });
    await v.page.route("**/v0/calls?*", (route) => route.abort());
    await v.page.route("**/v0/requests", (route) => route.fetch().then(() => route.abort()));
    const hasRun = await v.start("Buy", BID);
    await v.shows("orders", "buy 1 at 0.1 Cancel");
    await v.page.route("**/v0/requests", (route) => route.abort());
    const [, neverRuns] = await Promise.all([
      v.page.waitForRequest((it) =>
        it.postData()?.includes(Buffer.from("Withdraw").toString("hex")),
      ),
      v.start("Withdraw", { amount: "0.5" }),
    ]);
    const expired = sleep(20_001);
    await hasRun.getByText("Do not sign it again").waitFor();
    await neverRuns.getByText("Do not sign it again").waitFor();
    await expired;
    await v.page.evaluate(() => void (Date.now = window.now));
    // A node answers so once it has pruned the states that had the request.
    const json = { status: 410, code: "expired", message: "it has expired", in_doubt: true };
    await v.page.route("**/v0/requests", (route) => route.fulfill({ status: 410, json }));
    await v.page.unroute("**/v0/calls?*");

    assert.equal(await v.outcome(hasRun), "");
    assert.match(await v.outcome(neverRuns), /never will\.$/);
    await v.shows("cash", "0.899999999");
    assert.equal(v.wallet.prompts, 2);
  });

  describe("one at a time", { concurrency: 1 }, () => {
    asUser("asks for no signature on a call that would fail", async (v) => {
      const refused = await v.start("Withdraw", { amount: "1" });
      const reason = await v.outcome(refused);
      assert.equal(v.wallet.prompts, 0);
      assert.equal(
        reason,
        "Too little cash: this needs 1 ETH, and you can use at most 0.999999999 ETH.",
      );
      assert.equal(await failedStep(refused), "Check");
      assert.match(await v.attempt("Sell", BID), /^Too little gold: this needs 1, .* at most 0\.$/);
      const typo = await v.start("Withdraw", { amount: "99999999999999" });
      assert.equal(await v.outcome(typo), "The amount must be at most 9223372036.854775807 ETH.");
      assert.equal(await failedStep(typo), "Check");
      await v.page.route("**/v0/simulations?*", (route) => route.abort("timedout"));
      assert.match(await v.attempt("Buy", BID), /^Cannot reach the node/);
      assert.equal(v.wallet.prompts, 0);
      await v.page.unrouteAll();

      v.wallet.scripted[SIGN] = { error: { code: 4100, message: "Not allowed." } };
      assert.equal(await v.attempt("Buy", BID), "Not allowed.");
      v.wallet.scripted = {};
      await v.succeed("Withdraw all");
      await v.shows("cash", "0");
      await v.shows("claims", /^0.999999999 ETH withdrawn/);
    });

    asUser("asks once for two presses, and tells the fee of a failed call", async (v, client) => {
      await v.page.fill("#amount", "0.9");
      const prompt = v.wallet.hold(SIGN);
      await v.page.focus("#withdraw");
      await v.page.keyboard.press("Enter");
      await v.page.keyboard.press("Enter");
      assert.equal(await v.entries.filter({ hasText: "Withdraw" }).count(), 1);
      const { close } = await prompt;
      await client.call("Send", { fee: 1n, asset: "CASH", to: bank.account, amount: 499_999_999n });
      close();
      assert.equal(
        await v.outcome(v.entry("Withdraw")),
        `Too little cash: this needs 0.9 ETH, and you can use at most 0.499999999 ETH. ${CHARGED}`,
      );
      await v.shows("cash", "0.499999999");

      await v.succeed("Buy", { quantity: "2", price: "0.249999999" });
      await v.shows("cash", "0");
      await v.succeed("Cancel");
      await v.entry("Cancel").getByText(CHARGED).waitFor();
      await v.shows("cash", "0.499999997");
    });

    asUser("keeps a call in doubt across a reload", async (v) => {
      await v.page.route("**/v0/requests", (route) => route.abort());
      await Promise.all([v.page.waitForRequest("**/v0/requests"), v.start("Buy", BID)]);
      await v.page.reload();
      const kept = v.entries.last().filter({ hasText: "Buy 1 gold at 0.1 ETH" });
      await kept.getByText("Do not sign it again").waitFor();
      assert.match(await v.attempt("Buy", BID), /an equal call is not known yet/);
      await v.screenshot("in-doubt");
      await v.page.unrouteAll();
      assert.equal(await v.outcome(kept), "");
      await v.shows("orders", "buy 1 at 0.1 Cancel");
      assert.equal(v.wallet.prompts, 1);
      await v.page.reload();
      await v.shows("cash", "0.899999999");
      assert.equal(await v.entries.count(), 0);
    });

    asUser("shows a withdrawal that waits for L1 after a reload", async (v) => {
      await anvil.setIntervalMining({ interval: 0 });
      try {
        await v.start("Withdraw", { amount: "0.25" });
        await v.shows("cash", "0.749999999");
        await v.page.reload();
        await v.shows("claims", "0.25 ETH withdrawn Waits for L1");
      } finally {
        await anvil.setIntervalMining({ interval: 1 });
      }
      await v.shows("claims", "0.25 ETH withdrawn Claim");
    });

    asUser("shows no success for a rejected or a reverted claim", async (v, client, user) => {
      for (const gwei of [200_000_000n, 100_000_000n])
        await client.call("Withdraw", { fee: 1n, to: client.account, gwei });
      await v.shows("claims", /^(0.[12] ETH withdrawn Claim ?){2}$/);
      /** Opens the prompt for a claim, and has somebody else send the same transaction. */
      async function overtaken(amount) {
        const prompt = v.wallet.hold(SEND);
        await v.page.locator("#claims tr", { hasText: amount }).getByRole("button").click();
        const { parameter, close } = await prompt;
        const send = (account) =>
          anvil.sendTransaction({ account, to: parameter.to, data: parameter.data, gas: 300_000n });
        return { close, send, entry: v.entry(`Claim ${amount}`) };
      }
      async function isAlreadyPaid(entry) {
        await entry
          .getByText("Already paid by another transaction.")
          .or(entry.locator(".done:last-child"))
          .waitFor();
        assert.match(
          await entry.innerText(),
          /^Claim \S+ ETH\s+Already paid by another transaction\.$/,
        );
      }

      const rejected = await overtaken("0.2");
      await rejected.send(account(3));
      await v.shows("claims", "0.1 ETH withdrawn Claim");
      rejected.close(REJECTED);
      await isAlreadyPaid(rejected.entry);

      await overtaken("0.1");
      const tab = await v.secondTab();
      await tab.shows("claims", "0.1 ETH withdrawn Being claimed");
      await tab.page.close();
      await v.page.reload();
      await v.shows("claims", "0.1 ETH withdrawn Being claimed");
      await v.press("I did not approve it");

      const reverted = await overtaken("0.1");
      await reverted.send(account(3));
      await v.shows("claims", "");
      reverted.close({ result: await reverted.send(user) });
      await isAlreadyPaid(reverted.entry);
      await v.screenshot("already-paid");
    });

    asUser("lists a trade at its price, also one made while it was closed", async (v) => {
      await v.succeed("Buy", { quantity: "1", price: "0.505" });
      await v.entry("Bought 1 gold at 0.5 ETH").waitFor();
      await v.succeed("Sell", { quantity: "1", price: "0.48" });
      await v.page.goto("about:blank");
      await bank.call("Place", { fee: 1n, side: "BUY", quantity: 1n, price: 490_000_000n });
      await v.page.goto(node);
      await v.shows("activity", /^Sold 1 gold at 0.48 ETH Filled in block [\d,]+\.$/);
    });

    asUser("names an unreachable node, and another chain", async (v) => {
      const body = "<h1>Bad Gateway</h1>";
      await v.page.route("**/v0/**", (route) => route.fulfill({ status: 502, body }));
      await v.shows("problem", `Cannot reach the node at ${node} (status 502 without JSON).`);
      await v.shows("proven", /^Out of date/);
      await v.shows("notice", /Take your ether out on L1\.$/);
      await v.screenshot("unreachable");
      await v.page.unrouteAll();
      await v.shows("proven", /Proof verified/);
      for (const id of ["problem", "notice"]) await v.shows(id, "");

      const json = { ...info, genesis_hash: `0x${"11".repeat(32)}` };
      await v.page.route("**/v0/info", (route) => route.fulfill({ json }));
      await v.page.getByText("The node now has another chain").waitFor();
      assert.doesNotMatch(await v.page.innerText("body"), /Proof verified|Withdraw/);
    });

    // This moves L1's clock and ends the rollup, so it comes last.
    asUser("warns when settlement is late, and can then freeze the bridge", async (v, client) => {
      const { freezableAt } = await client.exitStatus();
      await v.shows("notice", "");
      const timestamp = BigInt(freezableAt.getTime() / 1000 - 86_400);
      await anvil.setNextBlockTimestamp({ timestamp });
      await v.shows("notice", /^Settlement on L1 is late\. From \w+ \d+, \d{4}.* can freeze/);
      await v.screenshot("late");
      await v.page.getByRole("link").click();
      await v.shows("status", /^Settlement is late\./);
      assert.equal(await v.button("Freeze the bridge").count(), 0);

      await anvil.setNextBlockTimestamp({ timestamp: timestamp + 2n * 86_400n });
      await v.succeed("Freeze the bridge");
      await v.shows("status", /^The bridge is frozen/);
      await v.screenshot("frozen");
      await v.page.goto(node);
      await v.shows("notice", /^The bridge is frozen/);
    });
  });
});

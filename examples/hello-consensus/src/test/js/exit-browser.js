// Takes an account's ether out of a halted rollup, with nothing but static files and L1.
// Arguments: Chromium's path, the directory of `exit-proofs`, L1's URL, the index of one of anvil's
// test accounts, and the gwei that it must get.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { createPublicClient, http } from "viem";
import { TIMEOUT, Visitor, account, launch } from "./visitor.js";

const TYPES = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
  ".json": "application/json",
};
const [executablePath, site, url, index, gwei] = process.argv.slice(2);
const anvil = createPublicClient({ transport: http(url, { timeout: TIMEOUT, retryCount: 0 }) });
const user = account(Number(index));

await using server = createServer(async (request, response) => {
  const path = new URL(request.url, "http://127.0.0.1").pathname.replace(/\/$/, "/index.html");
  const body = await readFile(join(site, path)).catch(() => null);
  response.writeHead(body ? 200 : 404, { "content-type": TYPES[extname(path)] ?? "text/plain" });
  response.end(body);
}).listen(0, "127.0.0.1");
await once(server, "listening");
const origin = `http://127.0.0.1:${server.address().port}`;

await using browser = await launch(executablePath);
const l1 = { chainId: await anvil.getChainId(), url };
const visitor = await Visitor.create(browser, origin, user, l1);
const { page, wallet } = visitor;
const before = await anvil.getBalance(user);

await visitor.run("exit", async () => {
  await page.goto(origin);
  await page.getByRole("link", { name: "Take your ether out" }).click();
  await page.waitForURL("**/exit.html");
  await visitor.connect(page.url());
  await visitor.succeed("Switch network");
  await visitor.shows("status", /anyone can freeze its bridge|is frozen/);
  await visitor.shows("due", /ETH/);
  await visitor.screenshot("exit-before");
  await visitor.screenshotOnPhone("exit-phone");
  if (await visitor.button("Freeze the bridge").count()) await visitor.succeed("Freeze the bridge");
  await visitor.shows("status", /^The bridge is frozen/);
  await visitor.shows("due", /^(?!.*After a freeze)/);

  const ids = await visitor.button("Take out").evaluateAll((all) => all.map((it) => it.id));
  const earlier = await visitor.entries.count();
  for (const id of ids) await page.click(`#${id}`);
  for (let i = 0; i < ids.length; i++)
    assert.equal(await visitor.outcome(visitor.action(earlier + i)), "");
  await visitor.shows("hint", /nothing more/);
  for (const id of ["due", "problem"]) await visitor.shows(id, "");
  await visitor.screenshot("exit-after");
});

let gas = 0n;
for (const { hash } of wallet.transactions) {
  const { gasUsed, effectiveGasPrice } = await anvil.getTransactionReceipt({ hash });
  gas += gasUsed * effectiveGasPrice;
}
assert.equal((await anvil.getBalance(user)) - before + gas, BigInt(gwei) * 10n ** 9n);
console.log(`the browser has got ${gwei} gwei in ${wallet.transactions.length} transactions`);

// Uses the client on a real bridge whose rollup has halted, before it can be frozen.
// Arguments: L1's URL, the bridge, the URL of `proofs` and `old`, the secret of an account whose code
// refuses ether, and the address to pay instead. The account has a balance, a deposit and a claim.
import assert from "node:assert/strict";
import { createTestClient, http } from "viem";
import { connectBridge, privateKeyToAccount } from "./hotshot.js";

const [url, bridge, files, secret, to] = process.argv.slice(2);
const anvil = createTestClient({ mode: "anvil", transport: http(url) });
const exit = await connectBridge({ wallet: privateKeyToAccount(secret), l1: { bridge, url } });

const { freezableAt, ...status } = await exit.exitStatus();
assert.deepEqual(status, { hasExit: true, isFrozen: false, isLate: false, canFreeze: false });
await assert.rejects(exit.due(`${files}old`), { code: "other_anchor" });
const { deposits, claims, balance } = await exit.due(`${files}proofs`);
const message = new RegExp(`after ${freezableAt.toISOString()}`);
await assert.rejects(exit.freeze(), { code: "not_freezable", message });
await assert.rejects(exit.escape(balance), { code: "not_frozen", message });

await anvil.setNextBlockTimestamp({ timestamp: BigInt(freezableAt.getTime() / 1000 + 1) });
await anvil.mine({ blocks: 1 });
assert.ok((await exit.exitStatus()).canFreeze);
assert.equal((await exit.freeze()).alreadyDone, false);

for (const [pay, item] of [
  [exit.refund, deposits[0]],
  [exit.claim, claims[0]],
  [exit.escape, balance],
]) {
  await assert.rejects(pay(item), { code: "refuses_ether" });
  assert.equal((await pay(item, undefined, { to })).alreadyDone, false);
  assert.deepEqual(await pay(item), { alreadyDone: true });
}
const nothing = { isFrozen: true, deposits: [], claims: [], balance: null };
assert.deepEqual(await exit.due(`${files}proofs`), nothing);

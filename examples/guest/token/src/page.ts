import { connect, formatUnits } from "@hotshot4j/client";
import type { Machine } from "./machine.js";

const tokens = (amount: bigint) => formatUnits(amount, 18);
const item = (textContent: string) => Object.assign(document.createElement("li"), { textContent });
const show = (id: string, lines: string[]) =>
  document.getElementById(id)!.append(...lines.map(item));

async function load() {
  const info = await (await fetch("/v0/info")).json();
  const rollup = await connect<Machine>({
    nodes: [location.origin],
    genesisHash: info.genesis_hash,
  });
  const owner = await rollup.checkAccount(
    new URLSearchParams(location.search).get("account") ?? "",
  );
  show("balance", [tokens((await rollup.get("balances", owner)).value ?? 0n)]);
  const { calls } = await rollup.history(owner);
  show(
    "history",
    calls.map(({ call, status }) =>
      call ? `${call.name} ${tokens(call.fields.amount)} ${status}` : status,
    ),
  );
  const grants = await rollup.query("GrantsOf", { owner });
  show(
    "allowances",
    grants.value.map(({ spender, amount }) => `${spender} ${tokens(amount)}`),
  );
  return owner;
}

load()
  .catch(String)
  .then((text) => document.getElementById("status")!.append(text));

// Only compiled. Each mistake follows its correct form.
import type { Client, Hex } from "@hotshot4j/client";
import type { Machine } from "./machine.js";

export async function mistakes(rollup: Client<Machine>, owner: Hex) {
  const { result } = await rollup.call("Transfer", { to: owner, amount: 1n });
  // @ts-expect-error: a field of a call
  await rollup.call("Transfer", { to: owner, sum: 1n });
  await rollup.query("GrantsOf", { owner });
  // @ts-expect-error: an argument of a query
  await rollup.query("GrantsOf", { holder: owner });
  const { value } = await rollup.get("allowances", { owner, spender: owner });
  // @ts-expect-error: a field of a key
  await rollup.get("allowances", { owner, payer: owner });
  const amounts: bigint[] = [value!.amount, result!.balance];
  // @ts-expect-error: a field of a row
  amounts.push(value!.sum);
  // @ts-expect-error: a field of the result
  amounts.push(result!.sum);
}

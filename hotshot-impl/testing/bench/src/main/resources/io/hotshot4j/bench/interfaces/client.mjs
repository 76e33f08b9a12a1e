// Times one function of the JavaScript client, and prints CPU seconds, seconds, units and bytes.
import assert from "node:assert";
import { readFileSync } from "node:fs";
import { connect, privateKeyToAccount } from "./hotshot.mjs";

const input = JSON.parse(readFileSync("input.json", "utf8"));
const stored = new Map();
const client = await connect({
  nodes: [input.node],
  genesisHash: input.genesisHash,
  wallet: privateKeyToAccount(`0x${"22".repeat(32)}`),
  storage: { getItem: (key) => stored.get(key) ?? null, setItem: stored.set.bind(stored) },
});

let [units, bytes] = [0, 0];
function count(length) {
  units++;
  bytes += length;
}

const operation = {
  async get() {
    const { value, proven } = await client.get("cash", input.owners[units % input.owners.length]);
    assert(proven && value > 0n);
    count(input.proofBytes);
  },

  async scan() {
    for await (const row of client.rows("names")) count(row.key.length + row.value.length);
  },

  follow: () =>
    new Promise((resolve, reject) => {
      const [stream, end] = [
        new EventSource(`${input.node}/v0/events?from=1`),
        units + input.events,
      ];
      stream.onerror = reject;
      stream.onmessage = ({ data }) => {
        for (const event of JSON.parse(data).events) {
          assert(client.decodeEvent(event).value);
          count(event.data.length / 2 - 1);
        }
        if (units >= end) resolve(stream.close());
      };
    }),

  call: () =>
    Promise.all(
      input.calls.map(async (call) => {
        await client.submit(await client.sign(call));
        count(call.length);
      }),
    ),
}[process.argv[2]];

/** Repeats the operation for as long as the benchmark repeats those in Java. */
async function measure() {
  [units, bytes] = [0, 0];
  const [before, began] = [process.cpuUsage(), performance.now()];
  for (;;) {
    await operation();
    const { user, system } = process.cpuUsage(before);
    const [cpu, elapsed] = [(user + system) / 1e6, (performance.now() - began) / 1e3];
    if (cpu >= input.seconds || elapsed >= 4 * input.seconds) return [cpu, elapsed, units, bytes];
  }
}

await measure();
process.stdout.write((await measure()).join(" "));

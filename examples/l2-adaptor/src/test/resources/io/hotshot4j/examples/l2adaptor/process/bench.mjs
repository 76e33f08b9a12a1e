// Run by examples/l2-adaptor/bench, which describes it.
import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { burst, rpc, sleep } from './burst.mjs'

const MNEMONIC = 'test test test test test test test test test test test junk'
const WARM_UP = 200
const LEAST_RATIO = 0.5

const [anvil, adaptor, sequencers] = process.argv.slice(2)
const [transfers, concurrency, firstPort] = process.argv.slice(5).map(Number)
const storage = mkdtempSync(join(tmpdir(), 'l2-adaptor-bench-'))
const children = []
process.on('exit', () => {
  children.forEach((child) => child.kill('SIGKILL'))
  rmSync(storage, { recursive: true, force: true, maxRetries: 3 })
})
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))

/** Starts a server and returns its URL once it serves this run's chain. */
async function start(program, port, ...options) {
  const child = spawn(program, ['--host', '127.0.0.1', '--port', port, ...options].map(String))
  children.push(child)
  let log = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (log = (log + text).slice(-4000)))
  const url = `http://127.0.0.1:${port}`
  const serves = async () => Number(await rpc(url, 'eth_chainId')) === chain && (await rpc(url, 'eth_blockNumber'))
  for (const deadline = Date.now() + 60_000; !(await serves().catch(() => false)); await sleep(100)) {
    if (child.exitCode !== null || Date.now() > deadline) throw new Error(`${program} did not start:\n${log}`)
  }
  return url
}

// The chain id is also the namespace, which no earlier run may have used.
const chain = randomInt(1_000_000, 2_000_000_000)
const common = ['--quiet', '--chain-id', chain, '--accounts', 21]
const alone = await start(anvil, firstPort, ...common)
const node = await start(anvil, firstPort + 1, ...common, '--no-mining', '--timestamp', 1600000000)
const rollup = await start(
  adaptor, firstPort + 2, '--l2-provider', node, '--sequencer-url', sequencers, '--storage', storage)

const twenty = Array.from({ length: 20 }, (_, i) => i + 1)
const libraries = ['viem', 'ethers']
for (const library of libraries) {
  for (const url of [alone, rollup]) await burst(library, url, MNEMONIC, twenty, WARM_UP, concurrency)
}
const row = (...cells) => console.log(cells.map((cell) => `${cell}`.padStart(14)).join(''))
row('library', 'accounts', 'anvil tx/s', 'adaptor tx/s', 'ratio')
let reached = true
for (const library of libraries) {
  for (const accounts of [[0], twenty]) {
    const own = transfers / (await burst(library, alone, MNEMONIC, accounts, transfers, concurrency))
    const through = transfers / (await burst(library, rollup, MNEMONIC, accounts, transfers, concurrency))
    row(library, accounts.length, own.toFixed(1), through.toFixed(1), (through / own).toFixed(2))
    reached &&= through / own >= LEAST_RATIO
  }
}
process.exit(reached ? 0 : 1)

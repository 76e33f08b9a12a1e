// Sends many transfers at once, with the default settings of viem or ethers.
import { ethers } from 'ethers'
import { createWalletClient, http } from 'viem'
import { mnemonicToAccount } from 'viem/accounts'

const RECIPIENT = '0x000000000000000000000000000000000000bEEF'
const PATIENCE_MS = 120_000

export const sleep = (ms) => new Promise((done) => setTimeout(done, ms))
const times = (count, each) => Array.from({ length: count }, (_, i) => each(i))

export async function rpc(url, method, ...params) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
  const response = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
  const { result, error } = await response.json()
  if (error) throw new Error(`${method}: ${error.message}`)
  return result
}

// Neither library numbers concurrent transactions by default, so the nonce is given.
const libraries = {
  viem(url, mnemonic, indexes) {
    return indexes.map((addressIndex) => {
      const account = mnemonicToAccount(mnemonic, { addressIndex })
      const wallet = createWalletClient({ account, transport: http(url) })
      const send = (nonce) => wallet.sendTransaction({ to: RECIPIENT, value: 1n, nonce, chain: null })
      return { address: account.address, send }
    })
  },
  ethers(url, mnemonic, indexes) {
    const provider = new ethers.JsonRpcProvider(url)
    const parent = ethers.HDNodeWallet.fromPhrase(mnemonic, undefined, "m/44'/60'/0'/0")
    return indexes.map((index) => {
      const wallet = parent.deriveChild(index).connect(provider)
      const send = async (nonce) => (await wallet.sendTransaction({ to: RECIPIENT, value: 1n, nonce })).hash
      return { address: wallet.address, send }
    })
  },
}

/**
 * Sends `count` transfers, `concurrency` at a time, shared equally among the accounts with these indexes. Returns the
 * seconds until all were executed. Throws if one is refused or has no successful receipt.
 */
export async function burst(library, url, mnemonic, indexes, count, concurrency) {
  const senders = libraries[library](url, mnemonic, indexes)
  const nonceOf = async ({ address }) => Number(await rpc(url, 'eth_getTransactionCount', address, 'latest'))
  const firsts = await Promise.all(senders.map(nonceOf))
  const share = count / senders.length
  const hashes = []
  const began = performance.now()
  await Promise.all(senders.flatMap((sender, i) => {
    let sent = 0
    return times(Math.ceil(concurrency / senders.length), async () => {
      while (sent < share) hashes.push(await sender.send(firsts[i] + sent++))
    })
  }))
  const deadline = performance.now() + PATIENCE_MS
  for (const [i, sender] of senders.entries()) {
    while ((await nonceOf(sender)) < firsts[i] + share) {
      if (performance.now() > deadline) throw new Error(`the transfers of ${sender.address} were not all executed`)
      await sleep(20)
    }
  }
  const seconds = (performance.now() - began) / 1000
  // One receipt for each block is asked for by hash; the others come with it.
  const executed = new Map()
  for (const hash of hashes) {
    const block = executed.has(hash) ? undefined : (await rpc(url, 'eth_getTransactionReceipt', hash))?.blockNumber
    const receipts = block ? await rpc(url, 'eth_getBlockReceipts', block) : []
    receipts.forEach((receipt) => executed.set(receipt.transactionHash, receipt.status))
    if (executed.get(hash) !== '0x1') throw new Error(`${hash} has no successful receipt`)
  }
  if (new Set(hashes).size !== count) throw new Error(`expected ${count} different hashes`)
  return seconds
}

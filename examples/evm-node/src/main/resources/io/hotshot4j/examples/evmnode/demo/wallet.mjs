// Uses viem and ethers as any application would. Answers each line of JSON with a line of JSON.
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { Contract, ContractFactory, JsonRpcProvider, Wallet } from 'ethers'
import { createWalletClient, http, parseAbi, parseGwei, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'

const key = '0x' + readFileSync(process.argv[2], 'utf8').trim().replace(/^0x/, '')
const account = privateKeyToAccount(key)

// A counter, in bytecode so that no compiler is needed.
const abi = parseAbi(['function increment()', 'function count() view returns (uint256)'])
const bytecode = [
  '0x601f8060095f395ff3', // The constructor returns the following 31 bytes.
  '5f3560e01c63d09de08a14601657', // If the selector is that of increment(), skip the next line.
  '5f545f5260205ff3', // Return slot 0.
  '5b5f546001015f5500', // Add 1 to slot 0.
].join('')

let sentMillis = 0
function observe(request) {
  if (request.includes('eth_sendRawTransaction')) sentMillis = Date.now()
}

function viem(url) {
  // EthereumJS cannot estimate gas for a request with EIP-1559 fees and no type, which viem sends.
  const gas = 100_000n
  const transport = http(url, { timeout: 60_000, onFetchRequest: (_, { body }) => observe(body) })
  const wallet = createWalletClient({ account, transport, pollingInterval: 200 }).extend(publicActions)
  return {
    deploy: () => wallet.deployContract({ abi, bytecode, gas }),
    increment: (address) => wallet.writeContract({ address, abi, functionName: 'increment', gas }),
    transfer: (to) => wallet.sendTransaction({ to, value: 1n, gas }),
    count: async (address) => Number(await wallet.readContract({ address, abi, functionName: 'count' })),
    async receipt(hash) {
      const { status, blockHash, contractAddress } = await wallet.waitForTransactionReceipt({ hash })
      return { succeeded: status === 'success', blockHash, contractAddress }
    },
    // Signs the account's next transfers without sending them.
    async sign(count) {
      const first = await wallet.getTransactionCount(account)
      const transfer = {
        chainId: await wallet.getChainId(),
        to: account.address,
        gas: 21_000n,
        maxFeePerGas: parseGwei('100'),
        maxPriorityFeePerGas: parseGwei('1'),
      }
      const nonces = Array.from({ length: Number(count) }, (_, i) => first + i)
      return Promise.all(nonces.map((nonce) => account.signTransaction({ ...transfer, nonce })))
    },
  }
}

function ethers(url) {
  // A transaction may be final before a cached nonce has expired.
  const provider = new JsonRpcProvider(url, undefined, { cacheTimeout: -1, pollingInterval: 200 })
  provider.on('debug', ({ payload }) => observe(JSON.stringify(payload ?? '')))
  const wallet = new Wallet(key, provider)
  return {
    deploy: async () => (await new ContractFactory(abi, bytecode, wallet).deploy()).deploymentTransaction().hash,
    increment: async (address) => (await new Contract(address, abi, wallet).increment()).hash,
    transfer: async (to) => (await wallet.sendTransaction({ to, value: 1n })).hash,
    count: async (address) => Number(await new Contract(address, abi, provider).count()),
    async receipt(hash) {
      const { status, blockHash, contractAddress } = await provider.waitForTransaction(hash, 1, 60_000)
      return { succeeded: status === 1, blockHash, contractAddress }
    },
  }
}

const connections = {}
for await (const line of createInterface({ input: process.stdin })) {
  const { library, url, action, argument } = JSON.parse(line)
  try {
    const connection = (connections[library + url] ??= { viem, ethers }[library](url))
    console.log(JSON.stringify({ result: await connection[action](argument), sentMillis }))
  } catch (e) {
    // The full messages contain the URL, which may hold a secret.
    console.log(JSON.stringify({ error: `${e.shortMessage ?? e.message} ${e.details ?? e.error?.message ?? ''}` }))
  }
}
process.exit()

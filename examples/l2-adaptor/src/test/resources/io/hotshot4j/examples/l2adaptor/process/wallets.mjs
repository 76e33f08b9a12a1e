// Each library deploys a contract and calls it as its documentation shows, with nothing but the address of the rollup.
// Then it sends bursts of transfers.
import { ethers } from 'ethers'
import { createPublicClient, createWalletClient, http } from 'viem'
import { mnemonicToAccount } from 'viem/accounts'
import { burst } from './burst.mjs'

const [library, url, mnemonic, bytecode, ...args] = process.argv.slice(2)
const abi = [
  { type: 'constructor', inputs: [{ type: 'bytes32' }, { type: 'uint64' }, { type: 'bytes32' }] },
  { type: 'function', name: 'committee', inputs: [], outputs: [{ type: 'bytes32' }], stateMutability: 'view' },
  {
    type: 'function',
    name: 'lagOverEscapeHatchThreshold',
    inputs: [{ type: 'uint256' }],
    outputs: [{ type: 'bool' }],
    stateMutability: 'view',
  },
]
const values = [args[0], 1n, args[1]]

async function withViem() {
  const account = mnemonicToAccount(mnemonic, { addressIndex: 4 })
  const reader = createPublicClient({ transport: http(url) })
  const wallet = createWalletClient({ account, transport: http(url) })
  const hash = await wallet.deployContract({ abi, bytecode, args: values, chain: null })
  const receipt = await reader.waitForTransactionReceipt({ hash })
  return reader.readContract({ address: receipt.contractAddress, abi, functionName: 'committee' })
}

async function withEthers() {
  // ethers keeps answers for 250 ms. A transaction may be executed sooner, and the next would get its nonce.
  const provider = new ethers.JsonRpcProvider(url, undefined, { cacheTimeout: -1 })
  const path = "m/44'/60'/0'/0/5"
  const wallet = ethers.HDNodeWallet.fromPhrase(mnemonic, undefined, path).connect(provider)
  const contract = await new ethers.ContractFactory(abi, bytecode, wallet).deploy(...values)
  await contract.waitForDeployment()
  const transfer = await wallet.sendTransaction({ to: wallet.address, value: 1n })
  const receipt = await transfer.wait()
  if (receipt.status !== 1) throw new Error('the transfer failed')
  return contract.committee()
}

const committee = await (library === 'viem' ? withViem() : withEthers())
// All at once, so that they arrive out of order: from one account, and from two.
await burst(library, url, mnemonic, [7], 100, 100)
await burst(library, url, mnemonic, [8, 9], 20, 20)
console.log(committee)
process.exit(0)

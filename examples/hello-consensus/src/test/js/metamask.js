// A wallet from MetaMask's published middleware and signing code. Like the extension, it works
// outside the page. Its user approves everything, and it starts on a chain other than L1.
import { createFetchMiddleware, createWalletMiddleware } from "@metamask/eth-json-rpc-middleware";
import { signTypedData } from "@metamask/eth-sig-util";
import {
  JsonRpcServer,
  createOriginMiddleware,
  createScaffoldMiddleware,
} from "@metamask/json-rpc-engine/v2";
import { providerErrors, rpcErrors } from "@metamask/rpc-errors";
import { createWalletClient, http, toHex } from "viem";

export class MetaMask {
  /** Responses by method, in place of the real ones, or functions that may return one. */
  scripted = {};
  requests = 0;
  /** How often the user was asked to sign or send. */
  prompts = 0;
  transactions = [];
  #chainId = "0x1";
  #urls = new Map([["0x1", null]]);
  #isConnected = false;
  #server;
  #account;
  #context;

  /** With `l1`, the wallet already knows that chain by its `chainId` and `url`. */
  constructor(context, account, l1) {
    [this.#context, this.#account] = [context, account];
    if (l1) this.#urls.set(toHex(Number(l1.chainId)), l1.url);
    const getAccounts = async () =>
      this.#isConnected ? [this.#account.address.toLowerCase()] : [];
    const method =
      (answer) =>
      async ({ request }) =>
        (await answer(request.params?.[0])) ?? null;
    const middleware = [
      createOriginMiddleware("http://127.0.0.1"),
      ({ context, next }) => (context.set("scope", `eip155:${Number(this.#chainId)}`), next()),
      createScaffoldMiddleware({
        eth_chainId: method(() => this.#chainId),
        eth_requestAccounts: method(() => ((this.#isConnected = true), getAccounts())),
        wallet_addEthereumChain: method(
          ({ chainId, rpcUrls }) => void this.#urls.set(chainId, rpcUrls[0]),
        ),
        wallet_switchEthereumChain: method(({ chainId }) => this.switchChain(chainId)),
      }),
      createWalletMiddleware({
        getAccounts,
        processTypedMessageV4: async ({ data }, _request, _context, version) =>
          signTypedData({
            privateKey: Buffer.from(this.#account.getHdKey().privateKey),
            data: JSON.parse(data),
            version,
          }),
        processTransaction: async ({ to, data, value, chainId }) => {
          if (chainId !== this.#chainId)
            throw rpcErrors.invalidParams("chainId must match the connected chainId");
          return this.#send(
            await this.#client().prepareTransactionRequest({ to, data, value: BigInt(value) }),
          );
        },
      }),
      createFetchMiddleware({ rpcService: { request: (call) => this.#forward(call) } }),
    ];
    this.#server = new JsonRpcServer({ middleware });
  }

  async #forward(call) {
    const url = this.#urls.get(this.#chainId);
    if (!url) return { result: call.method === "eth_blockNumber" ? toHex(25_000_000) : null };
    const headers = { "content-type": "application/json" };
    return (await fetch(url, { method: "POST", headers, body: JSON.stringify(call) })).json();
  }

  #client = () =>
    createWalletClient({
      account: this.#account,
      transport: http(this.#urls.get(this.#chainId), { timeout: 0 }),
    });

  async #send(request) {
    const hash = await this.#client().sendTransaction(request);
    this.transactions.push({ request, hash });
    return hash;
  }

  /** Replaces the last transaction with one that pays twice as much. */
  speedUp() {
    const { request } = this.transactions.at(-1);
    return this.#send({
      ...request,
      maxFeePerGas: 2n * request.maxFeePerGas,
      maxPriorityFeePerGas: 2n * request.maxPriorityFeePerGas,
    });
  }

  switchChain(chainId) {
    if (!this.#urls.has(chainId))
      throw providerErrors.custom({ code: 4902, message: "Unrecognized chain ID" });
    return this.#emit("chainChanged", (this.#chainId = chainId));
  }

  switchAccount(account) {
    this.#account = account;
    return this.#emit("accountsChanged", [account.address]);
  }

  #emit(name, detail) {
    const emit = ([name, detail]) =>
      void setTimeout(() => dispatchEvent(new CustomEvent(name, { detail })));
    return Promise.all(this.#context.pages().map((page) => page.evaluate(emit, [name, detail])));
  }

  /**
   * Leaves the next prompt of a method open. Returns, once it has appeared, its parameter and a
   * function that closes it with a response, or approves it without one.
   */
  hold(method) {
    return new Promise((opened) => {
      this.scripted[method] = ({ params }) => {
        delete this.scripted[method];
        return new Promise((close) => opened({ parameter: params[0], close }));
      };
    });
  }

  async #answer(call) {
    if (/^eth_(sign|send)/.test(call.method)) this.prompts++;
    const scripted = this.scripted[call.method];
    return (
      (typeof scripted === "function" ? await scripted(call) : scripted) ??
      this.#server.handle({ jsonrpc: "2.0", id: ++this.requests, ...call })
    );
  }

  /** Announces it by EIP-6963 from the next load on, after another wallet. */
  async install() {
    await this.#context.exposeFunction("askWallet", (call) => this.#answer(call));
    await this.#context.addInitScript(() => {
      const own = {
        request: (call) =>
          window
            .askWallet(call)
            .then(({ result, error }) => (error ? Promise.reject(error) : result)),
        on: (name, listener) => addEventListener(name, (event) => listener(event.detail)),
      };
      addEventListener("eip6963:requestProvider", () => {
        for (const [name, provider] of Object.entries({ Other: {}, MetaMask: own })) {
          const detail = { info: { uuid: name, rdns: `example.${name}`, name }, provider };
          dispatchEvent(new CustomEvent("eip6963:announceProvider", { detail }));
        }
      });
    });
  }
}

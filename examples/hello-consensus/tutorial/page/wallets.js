// Lets the user choose a wallet, and keeps the page in step with its account and network.
import { track } from "./activity.js";
import { findWallets } from "./hotshot.js";
import { $, bind, button, show } from "./view.js";

/** @import { BridgeClient, Client, FoundWallet, Provider } from "./hotshot.js" */

/**
 * Enables the button "Connect wallet". It connects without a prompt if the last wallet still allows
 * that. Another account starts with a fresh page.
 * @param {number} chainId of L1 @param {(wallet: Provider) => Promise<Client | BridgeClient>} open
 */
export async function offerWallets(chainId, open) {
  /** @param {FoundWallet} wallet */
  async function use({ id, provider }) {
    const client = await open(provider);
    localStorage.setItem("wallet", id);
    /** @param {string} chain */
    const onChain = (chain) => ($("switch").hidden = Number(chain) === chainId);
    provider.on?.("chainChanged", onChain);
    provider.on?.("accountsChanged", ([account]) => {
      if (account?.toLowerCase() !== client.account) location.reload();
    });
    bind($("switch"), () => track("Switch network", ["connecting"], client.switchChain));
    $("account").textContent = `${client.account}`;
    $("connect").hidden = true;
    show("wallets", []);
    onChain(await provider.request({ method: "eth_chainId" }));
  }

  /** @param {FoundWallet | undefined} wallet */
  const choose = (wallet) =>
    track("Connect wallet", ["connecting"], async () => {
      if (!wallet) throw new Error("no wallet found; install one, such as MetaMask");
      await use(wallet);
    });

  bind($("connect"), async () => {
    const all = await findWallets();
    if (all.length < 2) return choose(all[0]);
    show(
      "wallets",
      all.map((it, i) => button(it.name, `wallet-${i}`, () => choose(it))),
    );
  });

  try {
    const last = (await findWallets()).find(({ id }) => id === localStorage.getItem("wallet"));
    if (last && (await last.provider.request({ method: "eth_accounts" })).length) await use(last);
  } catch (error) {
    console.warn(error);
  }
  $("connect").disabled = false;
}

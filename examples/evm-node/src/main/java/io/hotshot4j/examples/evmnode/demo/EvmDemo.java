package io.hotshot4j.examples.evmnode.demo;

import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Shows how transactions become final, also while a client or a member is down. */
public final class EvmDemo {
  private final Chain chain;
  private final Traffic traffic;

  /** Creates the demo of a running chain. */
  public EvmDemo(Chain chain, Traffic traffic) {
    this.chain = chain;
    this.traffic = traffic;
  }

  /** Starts a new chain, shows it and leaves it running. */
  public static Chain up(Workspace space) {
    Clients clients = EthereumJs.configure(space, true);
    Chain chain = new Chain(space, clients, true);
    try (Wallet wallet = chain.openWallet()) {
      chain.start();
      EvmDemo demo = new EvmDemo(chain, new Traffic(chain, wallet));
      demo.show();
      demo.printAccess(clients);
    }
    return chain;
  }

  /** Deploys and calls a contract, and kills and restarts a client and a member. */
  public void show() {
    print(traffic.deploy(Wallet.Library.VIEM, chain.member(1)));
    print(traffic.increment(Wallet.Library.ETHERS, chain.member(2)));
    chain
        .member(3)
        .client()
        .ifPresent(client ->
            without(client, () -> traffic.increment(Wallet.Library.VIEM, chain.member(4))));
    // Now every quorum needs the member whose client has returned.
    without(chain.member(4).node(), () -> traffic.transfer(Wallet.Library.ETHERS, chain.member(3)));
    traffic.verify();
  }

  private void without(Service victim, Supplier<Traffic.Trace> transaction) {
    chain.say("kill -9 of " + victim + "; the other three members continue");
    Service.kill(List.of(victim));
    Traffic.Trace trace = transaction.get();
    print(trace);
    victim.start();
    chain.awaitEverywhere(trace.block());
    chain.say(victim + " is back and has caught up");
  }

  private void print(Traffic.Trace trace) {
    JsonNode decision = chain.decision(trace.via(), trace.block());
    chain.say(trace.what());
    print("transaction", trace.hash() + ", sent to client " + trace.via().number());
    print(
        "EVM block",
        trace.block() + ", built by member " + (decision.at("/proposer/index").asInt(0) + 1));
    print(
        "HotShot block",
        "height %s, view %s; decided by %s %s in view %s"
            .formatted(
                decision.path("height"),
                decision.path("view"),
                decision.at("/finality/signers").size(),
                decision.at("/finality/certificate").asString("").equals("commit")
                    ? "commit votes"
                    : "votes",
                decision.at("/finality/view")));
    print("finalized", trace.millis() + " ms after eth_sendRawTransaction");
  }

  private void print(String what, String value) {
    chain.say("  %-15s %s".formatted(what, value));
  }

  private void printAccess(Clients clients) {
    chain.say("connect a wallet to any client:");
    for (Member member : chain.members()) {
      print(
          "client " + member.number(),
          "%s  (its member: %s/v0/evm/block/latest)"
              .formatted(member.ethUrl(), member.api().base()));
    }
    print("chain id", "" + Long.decode(chain.member(1).call("eth_chainId")));
    print("funded account", clients.fundedAccount().toString());
    print("its private key", "in " + clients.fundedKey());
    print("counter", traffic.counter() + ", with increment() and count()");
  }
}

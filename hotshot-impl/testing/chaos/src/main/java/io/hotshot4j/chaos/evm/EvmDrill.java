package io.hotshot4j.chaos.evm;

import io.hotshot4j.examples.evmnode.demo.Chain;
import io.hotshot4j.examples.evmnode.demo.ClientBlock;
import io.hotshot4j.examples.evmnode.demo.Member;
import io.hotshot4j.examples.evmnode.demo.Service;
import io.hotshot4j.examples.evmnode.demo.Traffic;
import io.hotshot4j.examples.evmnode.demo.Wallet;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Stages that test a running chain. Each throws {@link DemoException} if a check fails.
 *
 * <p>The drill fails if a client's block hash, state root, {@code safe} or {@code finalized} is
 * wrong, a transaction is lost, or more than 2 seconds have no block during 100 blocks.
 */
public final class EvmDrill {
  private static final int REPORT_BLOCKS = 20;

  /** Leaders take turns, so a member that builds none of this many blocks does not take part. */
  private static final int TURN_BLOCKS = 100;

  private final Chain chain;
  private final Traffic traffic;
  private final ClientAudit audit;

  /** Creates a drill, and deploys its contract. */
  public EvmDrill(Chain chain, Wallet wallet) {
    this.chain = chain;
    this.traffic = new Traffic(chain, wallet);
    this.audit = new ClientAudit(chain);
    traffic.deploy(Wallet.Library.ETHERS, chain.member(2));
  }

  /**
   * Sends transfers and calls with both libraries to all clients for a number of blocks.
   *
   * @param maxMissed how many seconds may pass without a block
   */
  public void steady(int blocks, long maxMissed) {
    chain.say("making %s blocks with transfers and calls ...".formatted(blocks));
    Member reader = chain.member(1);
    ClientBlock start = reader.block("finalized");
    int sent = 0;
    long made = 0;
    while (made < blocks) {
      // Every 16 transactions cover all combinations of library, kind and client.
      Wallet.Library library = sent % 2 == 0 ? Wallet.Library.VIEM : Wallet.Library.ETHERS;
      Member via = chain.member((sent + sent / 4) % Chain.FOUNDERS + 1);
      Traffic.Trace trace =
          sent % 4 < 2 ? traffic.transfer(library, via) : traffic.increment(library, via);
      sent++;
      audit.checkTags(via);
      long now = trace.block() - start.number();
      if (now / REPORT_BLOCKS > made / REPORT_BLOCKS && now < blocks) {
        chain.say("  %s blocks, %s transactions".formatted(now, sent));
      }
      made = now;
    }
    chain.awaitEverywhere(start.number() + made);
    long seconds = reader.block(start.number() + made).timestamp() - start.timestamp();
    chain.say("%s blocks in %s s, with %s transactions".formatted(made, seconds, sent));
    if (seconds - made > maxMissed) {
      throw new DemoException(
          "%s seconds had no block, but --max-missed allows %s"
              .formatted(seconds - made, maxMissed));
    }
  }

  /** Adds a member with an empty client, which must catch up, relay and build. */
  public void join() {
    long from = chain.member(1).finalized();
    chain.say("a fifth member joins with an empty client at block %s ...".formatted(from));
    Member newcomer = chain.admit();
    long admitted = traffic.increment(Wallet.Library.VIEM, newcomer).block();
    for (long number = from; number <= admitted + TURN_BLOCKS; number++) {
      JsonNode decision = chain.decision(chain.member(1), number);
      if (decision.at("/proposer/index").asInt(0) + 1 == newcomer.number()) {
        chain.say(
            "%s has caught up, and built block %s in epoch %s"
                .formatted(newcomer.node(), number, decision.path("epoch")));
        return;
      }
    }
    throw new DemoException(newcomer.node() + " built none of " + TURN_BLOCKS + " blocks");
  }

  /** Kills all processes at once and restarts them. No finalized block may be lost. */
  public void killAll() {
    List<Service> all =
        chain.members().stream()
            .flatMap(member -> Stream.concat(member.client().stream(), Stream.of(member.node())))
            .toList();
    chain.members().forEach(audit::checkTags);
    long last = chain.member(1).finalized();
    Service.kill(all);
    chain.say(
        "kill -9 of all %s processes at block %s; restarting them ...".formatted(all.size(), last));
    long start = System.nanoTime();
    all.forEach(Service::start);
    chain.awaitEverywhere(last + 1);
    traffic.transfer(Wallet.Library.ETHERS, chain.member(1));
    chain.say(
        "a new transaction is final %s s after the restart"
            .formatted(Duration.ofNanos(System.nanoTime() - start).toSeconds()));
    chain.members().forEach(audit::checkTags);
  }

  /** Checks the state and all blocks on every client. */
  public void verify() {
    traffic.verify();
    audit.checkBlocks();
  }
}

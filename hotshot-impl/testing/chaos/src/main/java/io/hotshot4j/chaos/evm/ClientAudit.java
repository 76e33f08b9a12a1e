package io.hotshot4j.chaos.evm;

import io.hotshot4j.examples.evmnode.demo.Chain;
import io.hotshot4j.examples.evmnode.demo.ClientBlock;
import io.hotshot4j.examples.evmnode.demo.Member;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Compares what the clients report with what the members have decided. */
final class ClientAudit {
  private final Chain chain;

  /** The last finalized block that each client has reported, by its member's number. */
  private final Map<Integer, ClientBlock> finalized = new TreeMap<>();

  private int samples;

  ClientAudit(Chain chain) {
    this.chain = chain;
  }

  /** Checks that a client's tags are in order, name decided blocks, and have not moved back. */
  void checkTags(Member member) {
    ClientBlock now = member.block("finalized");
    ClientBlock before = Objects.requireNonNullElse(finalized.put(member.number(), now), now);
    ClientBlock safe = member.block("safe");
    long latest = member.block("latest").number();
    if (before.number() > now.number() || now.number() > safe.number() || safe.number() > latest) {
      throw new DemoException(
          "client %s reported finalized %s, and then finalized %s, safe %s and latest %s"
              .formatted(member.number(), before.number(), now.number(), safe.number(), latest));
    }
    for (ClientBlock block : List.of(before, now, safe)) {
      requireSame(member.number(), block, chain.decision(member, block.number()));
    }
    samples++;
  }

  /** Checks the hash and state root of every finalized block on every client. */
  void checkBlocks() {
    long last = chain.member(1).finalized();
    chain.awaitEverywhere(last);
    chain.members().forEach(this::checkTags);
    for (long number = 1; number <= last; number++) {
      JsonNode decision = chain.decision(chain.member(1), number);
      for (Member member : chain.members()) {
        requireSame(member.number(), member.block(number), decision);
      }
    }
    chain.say(
        "blocks 1 to %s have the decided hash and state root on all %s clients; last root %s"
            .formatted(last, chain.members().size(), chain.member(1).block(last).stateRoot()));
    chain.say("safe and finalized were right in all %s samples".formatted(samples));
  }

  static void requireSame(int client, ClientBlock block, JsonNode decision) {
    String hash = decision.path("hash").asString("");
    String root = decision.path("state_root").asString("");
    if (!block.hash().equals(hash) || !block.stateRoot().equals(root)) {
      throw new DemoException(
          "block %s of client %s has hash %s and state root %s, but %s and %s were decided"
              .formatted(block.number(), client, block.hash(), block.stateRoot(), hash, root));
    }
  }
}

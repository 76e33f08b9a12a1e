package io.hotshot4j.engine.network;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A network without faults. */
class NetworkTest {
  @Test
  @Tag("slow")
  void allMembersBuildAndATransactionReachesTheLeaderFromAnyClient() {
    try (Network network = new Network(Settings.mixed().withRelay())) {
      for (Member member : network.members) {
        network.await(
            member + " builds a block",
            () ->
                network.member(0).client.chain().stream()
                    .anyMatch(block -> block.feeRecipient().equals(Member.address(member.index))));
      }
      for (Member member : network.members) {
        // Only another member's block can include the transaction.
        member.hook = (call, client) -> call.is("getPayload") ? Answer.none() : client.get();
        Bytes transaction = network.send(member);
        network.await("the transaction is decided", () -> member.client.includes(transaction));
        member.hook = Member.USUAL;
      }
      network.awaitRecovery(network.members);
    }
  }

  @Test
  @Tag("slow")
  @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theLargestBlockOfSixtyMillionGasUnderPragueIsDecided() {
    Settings two = new Settings(List.of(Set.of(), Set.of()), Duration.ofSeconds(60), false);
    try (Network network = new Network(two, Genesis.MOST_BLOCK_BYTES)) {
      network.member(0).client.send(Transactions.call(0, 6_750_000));
      network.await(
          "the other member's client has the block",
          () ->
              network.member(1).client.chain().stream()
                  .anyMatch(block -> !block.transactions().isEmpty()));
    }
  }

  @Test
  @Tag("slow")
  @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void anApplicationAroundTheEnginesMayResumeLower() {
    try (Network network = new Network(Settings.mixed())) {
      network.awaitBlocks(network.members, 2);
      Member member = network.member(0);
      member.replays = true;
      member.restart();
      network.awaitRecovery(List.of(member));
    }
  }
}

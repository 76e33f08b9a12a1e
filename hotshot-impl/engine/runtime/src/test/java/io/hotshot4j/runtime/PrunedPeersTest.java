package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.storage.MemoryStorage;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member needs blocks that the others have pruned, and there is no snapshot. */
@Tag("slow")
class PrunedPeersTest {
  private static final int LATE = 3;
  private static final int LENGTH = 5;

  private final TestNetwork network = TestNetwork.of(4).mark(LATE);
  private final History history =
      new History(network.genesis, network.keys, 3, LENGTH, "true", _ -> Hash.ZERO);
  private volatile RangeResponse answer = withoutBlocks(0);

  private static RangeResponse withoutBlocks(int decided) {
    return new RangeResponse(new BlockHeight(decided), List.of(), Optional.empty());
  }

  private Optional<Message> reply(Message message) {
    if (message instanceof BlockRequest request
        && request.leaf().equals(history.block(LENGTH).commitment())) {
      return Optional.of(
          new BlockResponse(
              history.block(LENGTH), history.proof(LENGTH - 2).childQc(), history.payload(LENGTH)));
    }
    return message instanceof RangeRequest ? Optional.of(answer) : Optional.empty();
  }

  private static void awaitExplanation(HotShotNode node) {
    Await.until(
        () -> node.readiness().toString(),
        () -> node.readiness().detail().contains("no reachable member retains"));
    assertEquals(Reason.CATCHING_UP, node.readiness().reason());
  }

  @Test
  void aLateMemberSaysWhyItCannotVote() {
    try (network) {
      network.with(network.options.withRetainedBlocks(1));
      for (int member = 0; member < LATE; member++) {
        network.start(member, new Ledger(), network.marked(member, MemoryStorage.create(0)));
      }
      for (HotShotNode node : network.nodes.values()) {
        Await.until(
            "block 1 is pruned",
            () -> {
              network.submit(0, "at " + node.status().view(), 1);
              return node.status().appliedHeight().value() > 1
                  && node.decided(new BlockHeight(1)).isEmpty();
            });
      }
      network.stop(2);
      awaitExplanation(network.start(LATE));
    }
  }

  @Test
  void aReadyMemberIsUnreadyUntilItGetsTheBlocks() {
    try (network;
        var one = new ScriptedPeer<>(network, 0, Message.class, this::reply);
        var two = new ScriptedPeer<>(network, 1, Message.class, this::reply)) {
      HotShotNode node = network.start(LATE);
      Await.until("it is ready", () -> node.readiness().isReady());

      answer = withoutBlocks(LENGTH);
      List.of(one, two)
          .forEach(peer ->
              peer.say(new Certificates(history.proof(LENGTH - 1).childQc(), Optional.empty())));
      awaitExplanation(node);

      answer =
          new RangeResponse(
              new BlockHeight(LENGTH),
              IntStream.rangeClosed(1, LENGTH)
                  .mapToObj(i -> new RangeResponse.Entry(history.block(i), history.payload(i)))
                  .toList(),
              Optional.of(history.proof(LENGTH)));
      Await.until(() -> node.readiness().toString(), () -> node.readiness().isReady());
    }
  }
}

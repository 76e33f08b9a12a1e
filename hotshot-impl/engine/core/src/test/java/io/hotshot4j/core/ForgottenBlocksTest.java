package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A member was away for so long that nobody keeps the blocks any more that it needs next. */
class ForgottenBlocksTest {
  private static final int LATE = 2;
  private static final int MISER = 1;
  private static final int FORGOTTEN = 60;
  private static final int HEIGHT = 80;

  private final Cluster cluster = new Cluster(4, 0, Fixture.fastTiming());

  /** The late member has a few blocks, the others many more. */
  private long leaveAndComeBack() {
    cluster.start();
    cluster.runUntil("a beginning", () -> cluster.node(LATE).height() >= 5, 60_000);
    cluster.node(LATE).kill();
    cluster.runUntil("blocks", () -> cluster.node(0).height() >= HEIGHT, 60_000);
    return cluster.node(LATE).height();
  }

  private static Message withoutForgotten(Message message) {
    return message instanceof RangeResponse range
            && !range.blocks().isEmpty()
            && range.blocks().getFirst().block().height().value() <= FORGOTTEN
        ? new RangeResponse(range.decided(), List.of(), Optional.empty())
        : message;
  }

  private RangeResponse single(long height) {
    List<Effect.Decided> chain = cluster.node(MISER).decided;
    Effect.Decided next = chain.get((int) height - 1);
    return new RangeResponse(
        new BlockHeight(chain.size()),
        List.of(new RangeResponse.Entry(next.block(), Bytes.EMPTY)),
        Optional.of(next.proof()));
  }

  private static boolean isForgotten(Message message) {
    return message instanceof BlockResponse response
        && response.block().height().value() <= FORGOTTEN;
  }

  /** As if the application had the state after it. */
  private void restore(long height) {
    Cluster.Node late = cluster.node(LATE);
    List<Effect.Decided> chain = cluster.node(0).decided;
    Effect.Decided last = chain.get((int) height - 1);
    late.decided.addAll(chain.subList(late.decided.size(), (int) height));
    late.input(new Input.SnapshotRestored(last.block(), last.proof()));
  }

  @Test
  void itSeeksASnapshotAndIsAFullMemberAfterIt() {
    long left = leaveAndComeBack();
    cluster.cut = ForgottenBlocksTest::withoutForgotten;
    cluster.messageLost = (_, message) -> isForgotten(message);
    cluster.node(LATE).restart();
    cluster.runUntil("a wish", () -> !cluster.node(LATE).seeksAbove.isEmpty(), 20_000);
    assertEquals(left, cluster.node(LATE).seeksAbove.getFirst());
    assertEquals(left, cluster.node(LATE).height());

    restore(FORGOTTEN + 5);
    cluster.node(3).kill();
    long height = cluster.node(0).height();
    // A quorum needs its votes, and whatever it signs the guard compares with its old record.
    cluster.runUntil("blocks", () -> cluster.node(0).height() > height + 10, 60_000);
    cluster.runUntil("catch-up", () -> cluster.node(LATE).height() > height, 10_000);
    for (int i = 0; i < height; i++) {
      assertEquals(
          cluster.node(0).decided.get(i).block(), cluster.node(LATE).decided.get(i).block());
    }
    assertEquals(1, cluster.node(LATE).seeksAbove.stream().distinct().count());
  }

  /** As long as one of them keeps the blocks, whatever the others say. */
  @Test
  void itSeeksNoneWhileAnybodyHasTheBlocks() {
    leaveAndComeBack();
    cluster.messageLost = (_, message) -> isForgotten(message);
    int[] answers = {0};
    cluster.cut =
        message ->
            message instanceof RangeResponse && answers[0]++ % 3 != 2
                ? withoutForgotten(message)
                : message;
    cluster.node(LATE).restart();
    cluster.runUntil("catch-up", () -> cluster.node(LATE).height() >= HEIGHT, 60_000);
    assertEquals(List.of(), cluster.node(LATE).seeksAbove);
  }

  /** B-41: less than a third say that there are blocks which nobody has. */
  @Test
  void liarsAloneLeadNobodyToASnapshot() {
    cluster.start();
    cluster.runUntil("blocks", () -> cluster.node(0).height() >= 5, 60_000);
    cluster.node(LATE).kill();
    cluster.node(LATE).restart();
    cluster.node(1).kill();
    cluster.node(0).kill();
    RangeResponse lie =
        new RangeResponse(
            cluster.node(0).replica.status().decided().height().next().next(),
            List.of(),
            Optional.empty());
    cluster.cut = message -> message instanceof RangeResponse ? lie : message;
    cluster.run(60_000);
    assertEquals(List.of(), cluster.node(LATE).seeksAbove);
  }

  /** The members that are offline may have all blocks. */
  @Test
  void aProofFromOneMemberAloneLeadsNobodyToASnapshot() {
    leaveAndComeBack();
    cluster.cut = ForgottenBlocksTest::withoutForgotten;
    cluster.messageLost = (_, message) -> isForgotten(message);
    List.of(0, 3).forEach(member -> cluster.node(member).kill());
    cluster.node(LATE).restart();
    cluster.node(MISER).forge(cluster.node(LATE), single(FORGOTTEN + 5));
    cluster.run(60_000);
    assertEquals(List.of(), cluster.node(LATE).seeksAbove);
  }

  /** B-41: one that keeps all blocks hands out so few that the end is never reached. */
  @Test
  void aMemberThatGivesOneBlockAtATimeKeepsNobodyFromASnapshot() {
    leaveAndComeBack();
    cluster.cut = ForgottenBlocksTest::withoutForgotten;
    cluster.messageLost = (_, message) -> isForgotten(message);
    cluster.node(MISER).kill();
    cluster.byzantine.put(
        MISER,
        (victim, message) -> {
          if (message instanceof RangeRequest request) {
            long from = request.from().value();
            cluster.agenda.after(
                900 * Cluster.MILLI, () -> cluster.node(MISER).forge(victim, single(from)));
          }
        });
    long left = cluster.node(LATE).height();
    cluster.node(LATE).restart();
    cluster.node(LATE).input(new Input.PeerChanged(cluster.node(MISER).peer(), true));
    cluster.runUntil("a wish", () -> !cluster.node(LATE).seeksAbove.isEmpty(), 30_000);
    assertTrue(cluster.node(LATE).height() > left, "it was given no block");
  }

  @Test
  void aSnapshotBelowTheDecidedBlockChangesNothingAndOneThatContradictsItStopsTheReplica() {
    leaveAndComeBack();
    Cluster.Node node = cluster.node(0);
    Effect.Decided old = node.decided.get(10);
    Block before = node.replica.status().decided();
    node.input(new Input.SnapshotRestored(old.block(), old.proof()));
    assertEquals(before, node.replica.status().decided());

    Leaf leaf = old.block().leaf();
    Block impossible =
        new Block(
            new Leaf(
                leaf.view(), leaf.epoch(), before.height().next(), leaf.parent(), leaf.header()),
            old.block().header());
    ForkException fork =
        assertThrows(
            ForkException.class,
            () -> node.input(new Input.SnapshotRestored(impossible, old.proof())));
    assertTrue(String.valueOf(fork.getMessage()).contains("cannot descend"), fork::toString);
  }

  /** It never left, so it has every header and no gap to ask about. */
  @Test
  void aForgottenPayloadLeadsToASnapshotToo() {
    cluster.start();
    cluster.runUntil("a beginning", () -> cluster.node(LATE).height() >= 5, 60_000);
    cluster.payloadLost = (_, to) -> to == LATE;
    cluster.cut = ForgottenBlocksTest::withoutForgotten;
    cluster.messageLost = (_, message) -> isForgotten(message);
    for (int i = 0; i < 4; i++) {
      cluster.node(0).submit("payload " + i);
      cluster.run(100);
    }
    cluster.runUntil("a wish", () -> !cluster.node(LATE).seeksAbove.isEmpty(), 20_000);
    assertEquals(cluster.node(LATE).height(), cluster.node(LATE).seeksAbove.getFirst());
  }
}

package io.hotshot4j.node.members;

import static io.hotshot4j.node.members.SampleMembers.approved;
import static io.hotshot4j.node.members.SampleMembers.genesis;
import static io.hotshot4j.node.members.SampleMembers.roster;
import static io.hotshot4j.node.members.SampleMembers.seat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.node.NodeException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The members' state after a restart, and from a snapshot. */
class MembersStateLoaderTest {
  private final SampleNode node = new SampleNode(genesis(0, 4));

  /** Makes a chain with every kind of block, and runs a check after each step. */
  private void history(Executable check) throws Throwable {
    Roster large = roster(250, 450);
    List<Runnable> steps =
        List.of(
            node::next,
            () -> node.carry(approved(node.membership(), 1, roster(0, 5))),
            node::next,
            () -> node.carry(approved(node.membership(), 2, roster(0, 4))),
            node::end,
            () ->
                node.carry(
                    approved(
                        node.membership(),
                        3,
                        new Roster(
                            Stream.concat(Stream.of(seat(0)), large.seats().stream()).toList()))),
            node::end,
            node::end,
            node::next,
            () -> {
              node.members.submit(approved(node.membership(), 4, roster(0, 150)));
              node.next();
            },
            () -> node.carry(approved(node.membership(), 5, roster(0, 4))),
            node::end,
            node::next);
    for (Runnable step : steps) {
      step.run();
      check.execute();
      node.decide(node.fallback());
      node.decide(node.fallback());
    }
  }

  /** Returns everything that later blocks and other parts of the node depend on. */
  private static List<Object> observed(SampleNode of) {
    return List.of(
        of.due(),
        of.build(Optional.of(NextEpoch.of(9, of.due().orElse(of.membership().committee())))),
        LongStream.rangeClosed(1, of.membership().epoch().value())
            .mapToObj(epoch -> of.members.roster(new Epoch(epoch)).orElseThrow())
            .toList());
  }

  @Test
  @Tag("slow")
  void aRestartAtAnyHeightGivesTheSameState() throws Throwable {
    history(() -> {});
    List<Object> expected = observed(node);
    for (int height = 0; height < node.chain.size(); height++) {
      node.restart(height);
      node.chain.subList(height + 1, node.chain.size()).forEach(node::apply);
      assertEquals(expected, observed(node), "from height " + height);
    }
  }

  @Test
  @Tag("slow")
  void aSnapshotGivesTheSameStateAndCannotBeAltered() throws Throwable {
    history(() -> {
      Bytes snapshot = node.snapshot();
      Bytes tree = MembersSnapshotCodec.tree(snapshot);
      assertEquals(
          snapshot,
          TreeSnapshots.create(
              node.tip(),
              tree,
              node.epochs,
              node.storage,
              height -> Optional.of(node.chain.get((int) height))));
      SampleNode other = node.newcomer();
      assertEquals(tree.equals(snapshot), node.newcomer().restores(tree), "a hidden change");
      assertFalse(other.restores(new CanonicalWriter(1).raw(snapshot).u8(0).toBytes()));
      for (int i = tree.length(); i < snapshot.length(); i += 1 + snapshot.length() / 60) {
        byte[] altered = snapshot.toByteArray();
        altered[i] ^= 2;
        assertFalse(other.restores(Bytes.wrap(altered)), "byte " + i);
      }
      assertEquals(Optional.empty(), other.due());
      assertTrue(other.restores(snapshot));
      assertEquals(observed(node), observed(other));
      assertEquals(snapshot, other.snapshot());
    });
  }

  @Test
  @Tag("slow")
  void aPrunedNodeRestartsFromItsSnapshot() throws Throwable {
    history(() -> {
      node.keepSnapshot();
      node.prunedBelow = node.tip().height().value();
      List<Object> expected = observed(node);
      // The query database may be behind the snapshot.
      node.restart(node.prunedBelow - 1);
      node.apply(node.tip());
      assertEquals(expected, observed(node));
      node.next();
      expected = observed(node);
      node.restart(node.tip().height().value());
      assertEquals(expected, observed(node));
    });
  }

  @Test
  void anUnchangedNetworkKeepsItsSnapshotsAndReadsTwoBlocksAtTheStart() {
    IntStream.range(0, 9).forEach(_ -> node.next());
    assertEquals(node.treeBelow(9).encoded(), node.snapshot());
    node.restart(9);
    assertEquals(2, node.reads);
  }

  @Test
  void noSnapshotIsTakenOrAcceptedAtAFallbackBlock() {
    node.carry(approved(node.membership(), 1, roster(0, 5)));
    node.decide(node.fallback());
    assertThrows(CompletionException.class, node::snapshot);
    assertFalse(node.newcomer().restores(node.treeBelow(2).encoded()));
  }

  @Test
  void anyApplicationHasSnapshotsDuringAChange() throws IOException {
    SampleNode any = new SampleNode(genesis(0, 4), ChainFormat.GENERAL);
    any.next();
    assertEquals(any.treeBelow(1).encoded(), any.snapshot());
    any.carry(approved(any.membership(), 1, roster(0, 5)));
    SampleNode joined = any.newcomer();
    assertFalse(joined.restores(any.treeBelow(2).encoded()), "a hidden change");
    assertTrue(joined.restores(any.snapshot()));
    assertEquals(observed(any), observed(joined));
    any.keepSnapshot();
    any.prunedBelow = 3;
    // This fallback block looks like one of an untouched epoch, although it changes the state.
    any.decide(any.block(1, Bytes.EMPTY));
    assertNoSnapshot(any);
    any.restart(3);
    assertEquals(Optional.of(roster(0, 5).committee()), any.due());

    Change withdrawal = approved(any.membership(), 2, roster(0, 4));
    any.carry(withdrawal);
    any.keepSnapshot();
    SampleNode other = any.newcomer();
    assertTrue(other.restores(any.snapshot()));
    assertEquals(observed(any), observed(other));
    assertThrows(ChangeException.class, () -> other.members.submit(withdrawal));
    any.prunedBelow = 4;
    other.decide(any.next());
    any.restart(5);
    assertEquals(observed(other), observed(any));

    any.carry(approved(any.membership(), 3, roster(1, 5)));
    any.end();
    assertTrue(any.newcomer().restores(any.snapshot()));
  }

  @Test
  void anExecutedChainHasSnapshotsDuringAChangeAndAfterItsWithdrawal() throws Exception {
    SampleNode executed = new SampleNode(genesis(0, 4), ChainFormat.EXECUTED);
    for (int number = 1; number <= 2; number++) {
      executed.carry(approved(executed.membership(), number, roster(0, 6 - number)));
      Bytes snapshot = executed.snapshot();
      Bytes tree = MembersSnapshotCodec.tree(snapshot);
      assertFalse(executed.newcomer().restores(tree), "a hidden change");
      SampleNode other = executed.newcomer();
      assertTrue(other.restores(snapshot));
      assertEquals(observed(executed), observed(other));
      assertEquals(
          snapshot,
          TreeSnapshots.create(
              executed.tip(),
              tree,
              executed.epochs,
              executed.storage,
              height -> Optional.of(executed.chain.get((int) height))));

      executed.keepSnapshot();
      executed.prunedBelow = executed.tip().height().value();
      executed.restart(executed.prunedBelow);
      assertEquals(observed(other), observed(executed));
    }
    executed.decide(executed.block(1, Bytes.EMPTY));
    assertFalse(executed.application.canSnapshot(executed.tip()));
    assertFalse(executed.newcomer().restores(executed.treeBelow(3).encoded()));
  }

  @Test
  void anEmptySnapshotCarriesAChange() throws Exception {
    SampleNode bare = new SampleNode(genesis(0, 4), ChainFormat.EXECUTED);
    bare.carry(approved(bare.membership(), 1, roster(0, 5)));
    Bytes snapshot = MembersSnapshotCodec.join(Bytes.EMPTY, bare.application.stateAt(bare.tip()));
    var parts = MembersSnapshotCodec.split(bare.format, bare.tip(), snapshot, bare.epochs);
    assertEquals(Bytes.EMPTY, parts.own());
    assertTrue(parts.state().due().isPresent());
  }

  @Test
  void aSnapshotWhoseBlockEndsAnotherEpochIsRefused() throws DecodeException {
    SampleNode any = new SampleNode(genesis(0, 4), ChainFormat.GENERAL);
    any.carry(approved(any.membership(), 1, roster(0, 5)));
    Block before = any.tip();
    any.end();
    Block end = any.tip();
    Block forged = Block.extending(before.leaf(), end.view(), new Epoch(0), end.header());
    Bytes rest = MembersSnapshotCodec.of(Bytes.EMPTY, any.application.stateAt(end));
    DecodeException refusal =
        assertThrows(
            DecodeException.class,
            () -> MembersSnapshotCodec.readRest(any.format, forged, rest, any.epochs));
    assertTrue(String.valueOf(refusal.getMessage()).endsWith("does not end epoch 1"));
  }

  private static void assertNoSnapshot(SampleNode of) {
    assertThrows(CompletionException.class, of::snapshot);
    assertFalse(of.newcomer().restores(of.treeBelow(of.tip().height().value()).encoded()));
  }

  @Test
  void onlyTheGeneralFormatHasASummaryBeforeAChange() {
    Bytes summary =
        ChainFormat.GENERAL.membersData(
            new SampleNode(node.genesis, ChainFormat.GENERAL).next().header());
    for (ChainFormat released : List.of(ChainFormat.BLOCK_TREE, ChainFormat.EXECUTED)) {
      SampleNode old = new SampleNode(node.genesis, released);
      assertTrue(old.objection(old.block(0, summary)).contains("does not match"));
      assertEquals(Bytes.EMPTY, old.next().header().application());
    }
  }

  @Test
  void aNodeThatLacksTheChangeDoesNotStart() {
    node.carry(approved(node.membership(), 1, roster(0, 5)));
    node.next();
    node.prunedBelow = 2;
    String message = assertThrows(NodeException.class, () -> node.restart(2)).getMessage();
    assertTrue(String.valueOf(message).contains("block 1 is damaged or pruned"), message);
  }
}

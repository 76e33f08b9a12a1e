package io.hotshot4j.node.members;

import static io.hotshot4j.node.members.SampleMembers.approved;
import static io.hotshot4j.node.members.SampleMembers.genesis;
import static io.hotshot4j.node.members.SampleMembers.roster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class L1EntryInclusionRulesTest {
  private static final Transaction RESERVED = transaction(L1Entry.NAMESPACE, "ordinary");

  private final SampleNode node = new SampleNode(genesis(0, 4));
  private final SampleInbox inbox = new SampleInbox(node.genesis);

  L1EntryInclusionRulesTest() {
    follow(node, inbox);
  }

  private static void follow(SampleNode node, L1Source source) {
    node.l1 = Optional.of(source);
    node.maxTransactions = 100;
    node.maxPayloadBytes = 1 << 20;
    node.restart(node.tip().height().value());
  }

  private static Transaction transaction(long namespace, String text) {
    return new NamespacedTransaction(namespace, Bytes.ofUtf8(text)).toTransaction();
  }

  private void send(long namespace, String text) {
    inbox.send(namespace, Bytes.ofUtf8(text));
  }

  private L1Position activate() {
    inbox.finalized++;
    node.next();
    return node.members.l1Position().orElseThrow();
  }

  private L1Entry signed(L1Batch batch) {
    return inbox.signed(batch, node.membership().committee(), 3);
  }

  private String objection(Bytes header, Transaction... transactions) {
    node.payload = Payload.of(List.of(transactions));
    return node.objection(node.block(1, header));
  }

  private String objection(L1Entry entry) {
    List<Transaction> all = ExpandedL1Entry.of(entry).transactions();
    return objection(entry.batch().position().headerPrefix(), all.toArray(Transaction[]::new));
  }

  private static void assertHas(String expected, String actual) {
    assertTrue(actual.contains(expected), "'" + actual + "' lacks '" + expected + "'");
  }

  @Test
  void beforeActivationTheReservedNamespaceIsOrdinaryData() {
    node.pending = List.of(RESERVED);
    assertEquals(Bytes.EMPTY, node.build(Optional.empty()).header().application());
    assertEquals(node.pending, node.payload.transactions());
    send(7, "a");
    assertEquals("", objection(Bytes.EMPTY, RESERVED, signed(inbox.batch(0)).toTransaction()));
    node.decide(node.block(1, Bytes.EMPTY));
    assertEquals(Optional.empty(), node.members.l1Position());
  }

  @Test
  void aLeaderPutsCopiesFirstInTheirNamespaces() {
    send(7, "a");
    send(-1, "highest");
    send(L1Entry.NAMESPACE, "no copy");
    send(7, "a");
    send(0, "zero");
    Transaction copy = transaction(7, "a");
    node.pending = List.of(transaction(7, "b"), copy, RESERVED, transaction(3, "c"));
    Block block = node.build(Optional.empty());
    assertEquals(
        List.of(
            transaction(0, "zero"),
            transaction(3, "c"),
            copy,
            copy,
            transaction(7, "b"),
            signed(inbox.batch(0)).toTransaction(),
            transaction(-1, "highest")),
        node.payload.transactions());
    node.decide(block);
    L1Position position = inbox.batch(0).position();
    assertEquals(position.headerPrefix(), block.header().application());
    node.next();
    assertEquals(List.of(Optional.empty(), Optional.of(position)), inbox.reported);
  }

  @Test
  void theLargestBatchFitsTheSmallestBlockThatIsAllowed() {
    IntStream.range(0, 17).forEach(_ -> inbox.send(7, Bytes.wrap(new byte[4096])));
    follow(node, (_, committee) -> Optional.of(inbox.signed(inbox.batch(0), committee, 4)));
    node.pending = List.of(transaction(1, "waits"));
    node.maxPayloadBytes = ExpandedL1Entry.maxBytes(4);
    assertEquals("", node.objection(node.build(Optional.empty())));
    assertEquals(node.maxPayloadBytes, node.payload.encoded().length());

    node.maxPayloadBytes = 1 << 20;
    node.maxTransactions = 17;
    node.build(Optional.empty());
    assertEquals(17, node.payload.transactions().size());

    node.maxPayloadBytes = ExpandedL1Entry.maxBytes(4) - 1;
    assertEquals(Bytes.EMPTY, node.build(Optional.empty()).header().application());
    assertEquals(node.pending, node.payload.transactions());
  }

  @Test
  void smallerBlocksAreRefusedOnlyWithASource() {
    Genesis least =
        node.genesis.withMaxTransactions(17).withMaxBlockBytes(ExpandedL1Entry.maxBytes(4));
    follow(new SampleNode(least), L1Source.NONE);
    for (Genesis small :
        List.of(
            least.withMaxTransactions(16), least.withMaxBlockBytes(least.maxBlockBytes() - 1))) {
      SampleNode plain = new SampleNode(small);
      Exception refusal = assertThrows(NodeException.class, () -> follow(plain, L1Source.NONE));
      assertHas("needs 17 and " + least.maxBlockBytes(), String.valueOf(refusal.getMessage()));
    }
  }

  @Test
  void onlyASequencerTakesTheSourceOfItsRun() {
    Map<String, Object> parts =
        Map.of(
            "find",
            Optional.empty(),
            "l1Source",
            inbox,
            "genesis",
            node.genesis,
            "crypto",
            Ed25519.suite(SampleMembers.key(0)),
            "storage",
            node.storage);
    NodeRun run =
        SampleNode.stub(NodeRun.class, (name, _) -> Objects.requireNonNull(parts.get(name)));
    Application lenient = SampleNode.stub(Application.class, (_, _) -> Optional.empty());
    for (ChainFormat format : ChainFormat.values()) {
      Application wrapped =
          Members.create(format, _ -> Optional.empty()).wrapApplication(run, lenient);
      assertEquals(format == ChainFormat.BLOCK_TREE, wrapped.objectionTo(RESERVED).isPresent());
    }
  }

  @Test
  void entriesObeyI1ToI3() {
    send(7, "a");
    send(7, "b");
    Committee committee = node.membership().committee();
    assertHas("(I1)", objection(inbox.signed(inbox.batch(0), committee, 2)));
    assertHas("(I1)", objection(inbox.signed(inbox.batch(0), roster(1, 5).committee(), 3)));
    assertHas("(I2)", objection(signed(inbox.batch(1))));
    node.next();
    assertHas("(I2)", objection(signed(inbox.batch(0))));
    assertHas("(I3)", objection(signed(inbox.batch(2))));
    Bytes other = Bytes.wrap(new byte[20]);
    assertHas("(I2)", objection(signed(new L1Batch(other, SampleInbox.block(9), 2, List.of()))));
  }

  @Test
  void aBlockHasOneEntryWhosePositionItsHeaderNames() {
    inbox.finalized = 5;
    Transaction entry = signed(inbox.batch(0)).toTransaction();
    Bytes prefix = inbox.batch(0).position().headerPrefix();
    Bytes ahead = new L1Position(SampleInbox.ADDRESS, SampleInbox.block(5), 1).headerPrefix();
    assertEquals("", objection(prefix, entry));
    assertHas("parent's L1 position", objection(prefix));
    assertHas("after the block's entry", objection(ahead, entry));
    assertHas("(I4)", objection(prefix, entry, entry));
    assertHas("(I4)", objection(prefix, entry, RESERVED));
    assertHas("malformed", objection(prefix, RESERVED));
    assertHas("unknown kind", objection(prefix.slice(0, prefix.length() - 1), entry));
    assertHas("unknown kind", objection(ChainFormat.concat(prefix, prefix), entry));
    Verdict byHeader =
        node.application
            .validateHeader(node.block(1, prefix), node.state())
            .toCompletableFuture()
            .join();
    assertHas("DA committee", byHeader.toString());
  }

  @Test
  void afterActivationOnlyAnEmptyFallbackBlockOmitsThePosition() {
    Bytes prefix = activate().headerPrefix();
    inbox.finalized++;
    Transaction entry = signed(inbox.batch(0)).toTransaction();
    assertEquals("", objection(prefix, transaction(7, "a")));
    assertHas("malformed", objection(prefix, RESERVED));
    assertHas("parent's L1 position", objection(Bytes.EMPTY));
    assertHas("parent's L1 position", objection(inbox.batch(0).position().headerPrefix()));
    assertHas("after the block's entry", objection(Bytes.EMPTY, entry));
    assertHas("after the block's entry", node.objection(node.fallback()));
    node.payload = Payload.EMPTY;
    assertHas(
        "must change nothing",
        node.objection(node.block(1, node.state().commitment(), prefix, Optional.empty())));
    node.decide(node.fallback());
    assertEquals(prefix, node.members.l1Position().orElseThrow().headerPrefix());
  }

  @Test
  void copiesMustNotBeOmittedAlteredReorderedOrPreceded() {
    send(7, "a");
    send(7, "b");
    send(7, "b");
    Transaction a = transaction(7, "a");
    Transaction b = transaction(7, "b");
    Transaction other = transaction(7, "other");
    Transaction entry = signed(inbox.batch(0)).toTransaction();
    Bytes prefix = inbox.batch(0).position().headerPrefix();
    assertEquals("", objection(prefix, a, b, b, other, a, entry));
    assertHas("namespace 7 must start", objection(prefix, entry));
    assertHas("namespace 7 must start", objection(prefix, a, b, entry));
    assertHas("namespace 7 must start", objection(prefix, a, b, other, entry));
    assertHas("namespace 7 must start", objection(prefix, b, a, b, entry));
    assertHas("namespace 7 must start", objection(prefix, other, a, b, b, entry));
  }

  @Test
  void anEndingBlockHasNoEntryAndRepeatsThePositionLast() {
    L1Position position = activate();
    node.carry(approved(node.membership(), 1, roster(1, 5)));
    send(7, "a");
    Optional<NextEpoch> end = Optional.of(NextEpoch.of(1, roster(1, 5).committee()));
    node.pending = List.of(RESERVED);
    Block ending = node.build(end);
    assertEquals(Payload.EMPTY, node.payload);
    Bytes part = ending.header().application();
    Bytes released = part.slice(0, part.length() - L1Position.BYTES);
    assertEquals(ChainFormat.concat(released, position.encoded()), part);
    assertEquals(
        Optional.of(roster(1, 5).ethereum().hash()), EthereumCommittee.nextHash(ending.header()));

    L1Entry entry = signed(inbox.batch(0));
    Bytes moved = ChainFormat.concat(released, entry.batch().position().encoded());
    for (Bytes wrong :
        List.of(released, moved, ChainFormat.concat(position.headerPrefix(), released))) {
      assertFalse(
          node.objection(node.block(1, ending.header().stateCommitment(), wrong, end)).isEmpty());
    }
    node.payload = Payload.of(ExpandedL1Entry.of(entry).transactions());
    assertHas("(I4)", node.objection(node.block(1, ending.header().stateCommitment(), moved, end)));

    node.payload = Payload.EMPTY;
    node.decide(ending);
    assertHas("(I1)", objection(entry));
    node.next();
    assertEquals(1, node.members.l1Position().orElseThrow().next());
  }

  @Test
  void aPositionDoesNotStandInForTheSummaryOfAChange() {
    Bytes prefix = activate().headerPrefix();
    node.carry(approved(node.membership(), 1, roster(1, 5)));
    assertHas("must repeat the number and hash", objection(prefix));
  }

  @Test
  void thePositionFitsBesideTheLargestInstallments() {
    activate();
    assertTrue(node.carry(approved(node.membership(), 1, roster(0, 200))) > 1);
    node.end();
    assertFoundAgain();
  }

  @Test
  void thePositionIsFoundAtTheStartAndInASnapshotAfterEveryKindOfBlock() throws IOException {
    node.next();
    List<Runnable> steps =
        List.of(
            this::activate,
            node::next,
            () -> node.carry(approved(node.membership(), 1, roster(1, 5))),
            this::activate,
            node::end,
            this::activate,
            node::end);
    for (Runnable step : steps) {
      step.run();
      assertFoundAgain();
      node.keepSnapshot();
      node.prunedBelow = node.chain.size() - 1;
      Optional<L1Position> position = node.members.l1Position();
      for (int i = 0; i < 3; i++) {
        node.decide(node.fallback());
        node.restart(node.tip().height().value());
        assertEquals(position, node.members.l1Position());
      }
    }
  }

  private void assertFoundAgain() {
    Optional<L1Position> position = Optional.of(inbox.batch(0).position());
    inbox.reported.clear();
    node.restart(node.tip().height().value());
    assertEquals(List.of(position), inbox.reported);
    SampleNode newcomer = node.newcomer();
    assertTrue(newcomer.restores(node.snapshot()));
    assertEquals(position, newcomer.members.l1Position());
  }

  @Test
  void aNodeThatCannotFindThePositionDoesNotStart() {
    activate();
    node.decide(node.fallback());
    node.prunedBelow = 2;
    assertThrows(NodeException.class, () -> node.restart(2));
  }

  @Test
  void theReservedNamespaceIsRefusedWithASourceAndAfterActivation() {
    SampleNode plain = new SampleNode(node.genesis);
    assertEquals(Optional.empty(), plain.application.objectionTo(RESERVED));
    assertTrue(node.application.objectionTo(RESERVED).isPresent());
    assertEquals(Optional.empty(), node.application.objectionToPending(RESERVED));
    activate();
    node.l1 = Optional.empty();
    node.restart(1);
    assertTrue(node.application.objectionTo(RESERVED).isPresent());
    assertTrue(node.application.objectionToPending(RESERVED).isPresent());
    assertEquals(Optional.empty(), node.application.objectionTo(transaction(7, "a")));
    node.pending = List.of(RESERVED);
    node.next();
  }

  @Test
  void anExecutedChainLeavesThePrefixToItsApplication() {
    SampleNode executed = new SampleNode(node.genesis, ChainFormat.EXECUTED);
    assertThrows(IllegalStateException.class, () -> executed.members.followL1(inbox));
    Bytes prefix = inbox.batch(0).position().headerPrefix();
    executed.ownData = prefix;
    executed.reference = inbox.batch(0).position();
    assertEquals(prefix, executed.next().header().application());
    executed.restart(1);
    executed.carry(approved(executed.membership(), 1, roster(1, 5)));
    assertEquals(prefix, executed.members.applicationData(executed.tip().header()));
    executed.restart(2);
    Optional<NextEpoch> end = executed.due().map(next -> NextEpoch.of(1, next));
    assertHas("does not match", executed.objection(executed.build(end)));
    executed.ownData = Bytes.EMPTY;
    executed.end();
    assertEquals(Optional.empty(), executed.members.l1Position());
  }

  @Test
  void anExecutedChainRejectsAPrefixThatItsApplicationHasNotChecked() {
    SampleNode executed = new SampleNode(node.genesis, ChainFormat.EXECUTED);
    L1Position position = inbox.batch(0).position();
    executed.ownData = position.headerPrefix();
    Block block = executed.build(Optional.empty());
    assertHas("has not validated", executed.objection(block));
    executed.reference = new L1Position(position.inbox(), position.block(), 1);
    assertHas("has not validated", executed.objection(block));
    executed.reference = position;
    executed.decide(block);

    executed.reference = null; // A decided block may be replayed without being executed.
    executed.restart(0);
    assertHas("has not validated", executed.objection(executed.build(Optional.empty())));
  }

  @Test
  void thePositionFitsBesideTheMostListedAddresses() {
    L1Position position = activate();
    Roster most = roster(0, HeaderPart.Ending.MAX_LISTED);
    node.carry(approved(node.membership(), 1, most));
    node.end();
    Bytes part = node.tip().header().application();
    assertEquals(16_177, part.length());
    assertEquals(position.encoded(), part.slice(16_177 - L1Position.BYTES, L1Position.BYTES));
    assertEquals(
        Optional.of(most.ethereum().hash()), EthereumCommittee.nextHash(node.tip().header()));
    assertFoundAgain();
  }

  @Test
  void aNodeThatKeepsAddressesSupportsNoChangeThatLacksOne() {
    record Vote(long failedViews, boolean isOver) implements VoteContext {}
    Change change = approved(node.membership(), 1, roster(248, 252));
    node.members.submit(change);
    ProposedBlock block =
        new ProposedBlock(node.build(Optional.empty()), node.payload, node.state());
    Supplier<Boolean> abstains =
        () ->
            node.application
                .validateForVote(block, new Vote(0, false))
                .toCompletableFuture()
                .isCompletedExceptionally();
    assertEquals(false, abstains.get());

    node.members.keepAddresses(() -> true);

    assertEquals(true, abstains.get());
    assertEquals("", node.objection(block.block()));
    assertNotEquals(block.block(), node.build(Optional.empty()));
    node.restart(0);
    node.members.keepAddresses(() -> true);
    assertThrows(ChangeException.class, () -> node.members.submit(change));
    assertThrows(
        ChangeException.class,
        () -> node.members.propose(Duration.ofHours(1), it -> it.add(SampleMembers.seat(250))));
    node.carry(approved(node.membership(), 1, roster(1, 5)));
  }
}

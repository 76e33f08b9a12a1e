package io.hotshot4j.node.members;

import static io.hotshot4j.node.members.SampleMembers.approved;
import static io.hotshot4j.node.members.SampleMembers.genesis;
import static io.hotshot4j.node.members.SampleMembers.roster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Rules W1, W3 and W4: L1 entries in a network with a DA committee. */
class AnnouncedEntriesTest {
  private static final Genesis DISPERSED =
      genesis(0, 4).withAvailability(Availability.committee(2));
  private static final Transaction COPY = transaction("message");
  private static final Transaction ORDINARY = transaction("ordinary");

  private SampleNode node;
  private SampleInbox inbox;

  AnnouncedEntriesTest() {
    start(DISPERSED.withProtocolVersion(3));
  }

  private void start(Genesis genesis) {
    node = new SampleNode(genesis);
    inbox = new SampleInbox(genesis);
    inbox.send(7, Bytes.ofUtf8("message"));
    node.l1 = Optional.of(inbox);
    node.restart(0);
    assertFalse(node.application.needsPayload(genesis.block().header()));
  }

  @Test
  void noHeaderAnnouncesAnEntryBehindAWrapperThatHidesTheNeed() {
    node.restart(0);
    Exception failure =
        assertThrows(CompletionException.class, () -> acceptsHeader(position().announcingPrefix()));
    assertTrue(
        failure.toString().contains("does not forward its need for payloads"), failure::toString);
  }

  private static Transaction transaction(String text) {
    return new NamespacedTransaction(7, Bytes.ofUtf8(text)).toTransaction();
  }

  private Transaction entry(int signers) {
    return inbox.signed(inbox.batch(0), node.membership().committee(), signers).toTransaction();
  }

  private L1Position position() {
    return inbox.batch(0).position();
  }

  private void assertRejected(String reason, Bytes part, Transaction... payload) {
    node.payload = Payload.of(List.of(payload));
    String objection = node.objection(node.block(1, part));
    assertTrue(objection.contains(reason), objection);
  }

  private boolean acceptsHeader(Bytes part) {
    return node.application
            .validateHeader(node.block(1, part), node.state())
            .toCompletableFuture()
            .join()
        instanceof Verdict.Accepted;
  }

  @Test
  void aLeaderAnnouncesItsEntryAndAddsOnlyTheCopies() {
    node.pending = List.of(ORDINARY);
    Block block = node.build(Optional.empty());
    assertEquals(List.of(COPY, entry(3)), node.payload.transactions());
    assertEquals(position().headerPrefix().toHex() + "04", block.header().application().toHex());
    assertTrue(node.application.needsPayload(block.header()));
    assertTrue(acceptsHeader(block.header().application()), "once it is certified");
    node.decide(block);
    node.restart(1);
    assertEquals(Optional.of(position()), node.members.l1Position());

    assertFalse(node.application.needsPayload(node.build(Optional.empty()).header()));
    assertEquals(node.pending, node.payload.transactions());
  }

  @Test
  void anAnnouncedEntryMustBePresentValidAndEffective() {
    Bytes part = position().announcingPrefix();
    assertRejected("the payload has none", part);
    assertRejected("the payload has none", part, COPY);
    assertRejected("(I1)", part, COPY, entry(2));
    assertRejected("(I4)", part, COPY, entry(3), entry(3));
    assertRejected("must start with the copies", part, entry(3));
    node.effective = _ -> Payload.EMPTY;
    assertRejected("would discard", part, COPY, entry(3));
  }

  @Test
  void noOtherHeaderMovesThePosition() {
    assertFalse(acceptsHeader(position().headerPrefix()));
    assertRejected("parent's L1 position", position().headerPrefix(), COPY, entry(3));
    node.next();
    L1Position decided = position();
    inbox.finalized++;
    assertFalse(acceptsHeader(position().headerPrefix()));
    assertFalse(acceptsHeader(Bytes.EMPTY));
    assertTrue(acceptsHeader(decided.headerPrefix()));
    node.payload = Payload.of(List.of(entry(3)));
    node.decide(node.block(1, decided.headerPrefix()));
    assertEquals(Optional.of(decided), node.members.l1Position());
  }

  @Test
  void nothingIsDeliveredBeforeVersion3() {
    start(DISPERSED.withProtocolVersion(2));
    assertFalse(acceptsHeader(position().announcingPrefix()));
    assertEquals(Bytes.EMPTY, node.next().header().application());
    node.end();
    node.next();
    assertEquals(Optional.of(position()), node.members.l1Position());
  }

  @Test
  void theMarkIsInvalidWithoutADaCommittee() {
    start(genesis(0, 4).withProtocolVersion(3));
    assertRejected("without a DA committee", position().announcingPrefix(), COPY, entry(3));
    node = new SampleNode(node.genesis, ChainFormat.EXECUTED);
    assertRejected("unknown kind", position().announcingPrefix());
  }

  @Test
  void membersChangeWhileBlocksMustBeEmpty() {
    node.maxTransactions = 0;
    node.carry(approved(node.membership(), 1, roster(1, 5)));
    node.pending = List.of(ORDINARY); // The application ignores the limit.
    Block ending = node.build(node.due().map(next -> NextEpoch.of(3, next)));
    assertEquals(Payload.EMPTY, node.payload);
    node.decide(ending);
    assertEquals(Optional.empty(), node.members.l1Position());
  }

  @Test
  void theMarkFitsBesideTheLargestInstallment() {
    node.members.submit(approved(node.membership(), 1, roster(1, 5)));
    Bytes part = node.next().header().application();
    assertTrue(L1Position.announcesEntry(part));
    node.restart(1);
    assertEquals(Optional.of(roster(1, 5).committee()), node.due());
    int variable = 3 * (Integer.BYTES + ChangeApproval.SIGNATURE_BYTES) + 4 * Seat.MAX_BYTES;
    assertEquals(251, part.length() - variable, "an installment leaves 256 bytes");
  }

  @Test
  void theWrappedApplicationCanAskForPayloadsToo() {
    node.needsPayloads = true;
    assertTrue(node.application.needsPayload(node.fallback().header()));
  }
}

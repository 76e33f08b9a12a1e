package io.hotshot4j.node.members;

import static io.hotshot4j.node.members.SampleMembers.approved;
import static io.hotshot4j.node.members.SampleMembers.genesis;
import static io.hotshot4j.node.members.SampleMembers.proposed;
import static io.hotshot4j.node.members.SampleMembers.roster;
import static io.hotshot4j.node.members.SampleMembers.seat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The members raise the limits of a block by approval. */
class RaisedLimitsTest {
  private static final Genesis GENESIS =
      genesis(0, 4).withProtocolVersion(SigningDomain.LIMITS_VERSION);
  private static final BlockLimits RAISED = GENESIS.limits().withMaxBlockBytes(8 << 20);

  private final SampleNode node = new SampleNode(GENESIS);

  private static Change propose(SampleNode at, Consumer<Proposal> edit) {
    return approved(at.members.propose(Duration.ofDays(1), edit), 3);
  }

  private static Change raise(SampleNode at) {
    return propose(at, next -> next.maxBlockBytes(8 << 20));
  }

  private static void assertRefused(String reason, Executable step) {
    ChangeException refusal = assertThrows(ChangeException.class, step);
    assertEquals("impossible_limits", refusal.code());
    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal::getMessage);
  }

  @Test
  void aRaiseSurvivesRestartsAndSnapshotsInEachFormat() {
    for (ChainFormat format : ChainFormat.values()) {
      SampleNode member = new SampleNode(GENESIS, format);
      Change change = raise(member);
      assertFalse(change.isWithdrawal());
      assertEquals(1, change.number());
      member.carry(change);
      assertEquals(Optional.of(RAISED), member.dueLimits(), format.name());
      assertEquals(Optional.of(RAISED), member.members.status().orElseThrow().dueLimits());

      member.next();
      member.restart(member.tip().height().value());
      assertEquals(Optional.of(RAISED), member.dueLimits(), format.name());
      SampleNode newcomer = member.newcomer();
      assertTrue(newcomer.restores(member.snapshot()));
      assertEquals(Optional.of(RAISED), newcomer.dueLimits(), format.name());

      member.end();
      assertEquals(RAISED, member.membership().limits());
      assertEquals(Optional.empty(), member.due());
    }
  }

  @Test
  void laterChangesStartFromTheRaisedLimits() {
    Change change = raise(node);
    node.carry(change);
    node.end();
    Exception replay = assertThrows(ChangeException.class, () -> node.members.submit(change));
    assertTrue(String.valueOf(replay.getMessage()).contains("already has the limits"));

    node.carry(propose(node, next -> next.remove(seat(3).key()).add(seat(4))));
    node.end();
    assertEquals(RAISED, node.membership().limits());
    assertRefused("can only rise", () -> propose(node, next -> next.maxBlockBytes(6 << 20)));
    assertEquals(
        Optional.of(RAISED.withMaxTransactions(20_000)),
        propose(node, next -> next.maxTransactions(20_000)).limits());
  }

  @Test
  void aWithdrawalCancelsARaise() {
    node.carry(raise(node));
    node.carry(propose(node, _ -> {}));
    assertEquals(Optional.empty(), node.dueLimits());
    assertEquals(Optional.empty(), node.due());
  }

  @Test
  void anImpossibleRaiseIsNotProposed() {
    assertRefused("can only rise", () -> propose(node, next -> next.maxTransactions(9_999)));
    assertRefused("already", () -> propose(node, next -> next.maxBlockBytes(4 << 20)));
    assertRefused("16777216", () -> propose(node, next -> next.maxBlockBytes((16 << 20) + 1)));
    assertRefused("1000000", () -> propose(node, next -> next.maxTransactions(1_000_001)));
    assertRefused(
        "one after the other",
        () -> propose(node, next -> next.maxBlockBytes(8 << 20).add(seat(4))));
    assertRefused("version 3", () -> raise(new SampleNode(GENESIS.withProtocolVersion(3))));
  }

  @Test
  void anImpossibleRaiseThatAQuorumHasApprovedIsNeitherTakenNorValid() {
    assertInvalid(node, RAISED.withMaxTransactions(1), "can only rise");
    assertInvalid(node, GENESIS.limits(), "already");
    assertInvalid(new SampleNode(GENESIS.withProtocolVersion(3)), RAISED, "version 3");
    String objection = node.objection(carrying(node, roster(0, 5), RAISED));
    assertTrue(objection.contains("one after the other"), objection);
  }

  @Test
  void aRaiseIsRefusedIfItsEndWouldNotFitInABlock() {
    Genesis crowded =
        genesis(0, 21).withProtocolVersion(SigningDomain.LIMITS_VERSION).withMaxBlockBytes(1024);
    SampleNode member = new SampleNode(crowded);
    assertRefused("takes 1025 bytes", () -> raise(member));

    Change change = approved(proposed(member.membership(), 1, roster(0, 21)).raisingTo(RAISED), 21);
    assertRefused("takes 1025 bytes", () -> member.members.submit(change));
    String objection = member.objection(carrying(member, roster(0, 21), RAISED));
    assertTrue(objection.contains("takes 1025 bytes"), objection);

    assertEquals(
        Optional.of(RAISED), raise(new SampleNode(crowded.withMaxBlockBytes(1025))).limits());
  }

  private static void assertInvalid(SampleNode at, BlockLimits limits, String reason) {
    Change change = approved(proposed(at.membership(), 1, roster(0, 4)).raisingTo(limits), 3);
    assertRefused(reason, () -> at.members.submit(change));
    String objection = at.objection(carrying(at, roster(0, 4), limits));
    assertTrue(objection.contains(reason), objection);
  }

  /** Returns a faulty leader's block with a change that a quorum has signed. */
  private static Block carrying(SampleNode at, Roster next, BlockLimits limits) {
    var terms =
        new ChangeDescriptor(1, at.time, next.seats().size(), next.hash(), Optional.of(limits));
    Hash hash = terms.hash(at.membership());
    Statement statement =
        Statement.approval(at.membership().domain(), at.membership().epoch(), hash);
    List<ChangeApproval> approvals =
        IntStream.range(0, 3).mapToObj(i -> new ChangeApproval(i, sign(i, statement))).toList();
    var installment = new Installment(terms, approvals, next.seats(), Hash.ZERO);
    return at.block(
        0, new HeaderPart.Summary(1, 0, hash, Hash.ZERO, Optional.of(installment)).encoded());
  }

  private static Signature sign(int seed, Statement statement) {
    return Ed25519.signer(SampleMembers.key(seed)).sign(statement).toCompletableFuture().join();
  }

  @Test
  void anEndRaisesOnlyToTheApprovedLimits() {
    node.carry(raise(node));
    NextEpoch same = NextEpoch.of(SigningDomain.LIMITS_VERSION, GENESIS.committee());
    Block honest = node.build(Optional.of(same.raisingTo(RAISED)));
    Block higher =
        node.block(
            0,
            honest.header().stateCommitment(),
            honest.header().application(),
            Optional.of(same.raisingTo(RAISED.withMaxBlockBytes(16 << 20))));
    assertEquals("", node.objection(honest));
    assertEquals("no approved change names the next limits", node.objection(higher));
  }

  @Test
  void theApprovalsCoverTheLimitsInTheFileAndInTheEncoding() throws DecodeException {
    Change change = raise(node);
    String text = ChangeFile.format(change);
    assertEquals(change, ChangeFile.parse(text));
    assertEquals(change, Change.decode(change.encoded()));

    for (String altered :
        List.of(text.replace("8388608", "8388609"), text.replaceFirst(".*\"limits\".*", ""))) {
      assertEquals(
          "invalid_approval",
          assertThrows(ChangeException.class, () -> ChangeFile.parse(altered)).code());
    }
    String incomplete = text.replace(", \"maxTransactions\" : 10000", "");
    Exception refusal = assertThrows(ChangeException.class, () -> ChangeFile.parse(incomplete));
    assertTrue(String.valueOf(refusal.getMessage()).contains("needs 'maxBlockBytes' and"));
    Bytes truncated = change.encoded().slice(0, change.encoded().length() - 1);
    assertThrows(DecodeException.class, () -> Change.decode(truncated));
  }

  @Test
  void theApplicationsOwnLimitsAreIgnoredWithAWarning() {
    node.namedLimits = Optional.of(RAISED);
    assertEquals(Optional.empty(), node.due());
    assertEquals(Optional.empty(), node.dueLimits());
    assertTrue(node.members.ignoredCommittee().orElseThrow().contains("limits of " + RAISED));

    node.carry(raise(node));
    node.end();
    assertEquals(Optional.empty(), node.due());
    assertEquals(Optional.empty(), node.members.ignoredCommittee());
  }
}

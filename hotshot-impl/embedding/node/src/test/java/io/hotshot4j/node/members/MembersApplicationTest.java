package io.hotshot4j.node.members;

import static io.hotshot4j.node.members.SampleMembers.NOW;
import static io.hotshot4j.node.members.SampleMembers.approved;
import static io.hotshot4j.node.members.SampleMembers.genesis;
import static io.hotshot4j.node.members.SampleMembers.proposed;
import static io.hotshot4j.node.members.SampleMembers.roster;
import static io.hotshot4j.node.members.SampleMembers.seat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How headers carry a change, and what voters refuse. */
class MembersApplicationTest {
  private final SampleNode node = new SampleNode(genesis(0, 4));
  private final Change change = approved(node.membership(), 1, roster(1, 6));

  @Test
  void everyMethodThatTheEngineCallsIsOverridden() throws NoSuchMethodException {
    Method unstamped = Application.class.getMethod("build", BuildContext.class);
    assertEquals(
        List.of(),
        Stream.of(MembersApplication.class.getMethods())
            .filter(method -> method.getDeclaringClass() == Application.class)
            .filter(method ->
                !method.equals(unstamped) && !method.isAnnotationPresent(Deprecated.class))
            .toList());
  }

  @Test
  void theWrappedApplicationSaysWhichBlocksItNeeds() {
    assertTrue(node.application.oldestNeededBlock().isPresent());
  }

  @Test
  void headersAreEmptyUntilAChangeAndRepeatItUntilTheEnd() {
    assertEquals(Bytes.EMPTY, node.next().header().application());
    assertEquals(1, node.carry(change));
    assertEquals(Optional.of(change.next().committee()), node.due());
    assertTrue(
        node.next().header().application().toHex().contains(change.hash().toString().substring(2)));
    assertRejected(node, node.block(2, Bytes.EMPTY), "must repeat");
    node.decide(node.fallback());
    assertEquals(Optional.of(change.next().committee()), node.due());

    Bytes ending = node.end().header().application();
    assertEquals(change.next().ethereum().hash(), Hash.of(ending.slice(1, 32).toByteArray()));
    assertEquals(Optional.empty(), node.due());
    assertEquals(Bytes.EMPTY, node.next().header().application());
    assertEquals(Optional.of(roster(0, 4)), node.members.roster(Epoch.FIRST));
    assertEquals(Optional.of(roster(1, 6)), node.members.roster(new Epoch(2)));
    assertEquals(Optional.empty(), node.members.roster(new Epoch(3)));
  }

  @Test
  void anEndThatOnlyRaisesTheVersionHasTheAddresses() throws Exception {
    Optional<NextEpoch> end = Optional.of(NextEpoch.of(2, node.genesis.committee()));
    Block good = node.build(end);
    Hash tree = good.header().stateCommitment();
    assertRejected(node, node.block(0, tree, Bytes.EMPTY, end), "does not match");
    assertRejected(
        node,
        node.block(0, node.state().commitment(), good.header().application(), end),
        "change nothing");
    assertRejected(node, node.block(0, good.header().application()), "unknown kind");
    assertEquals(
        Optional.of(roster(0, 4)),
        HeaderPart.Ending.of(node.format, node.decide(good).header()).roster());
  }

  @Test
  void aChangeIsDueOnlyOnTheBranchThatHasIt() {
    node.members.submit(change);
    Verdict verdict =
        node.application
            .validateHeader(node.build(Optional.empty()), node.state())
            .toCompletableFuture()
            .join();
    assertTrue(node.application.committee(((Verdict.Accepted) verdict).state()).isPresent());
    assertEquals(Optional.empty(), node.due());
  }

  @Test
  void aLaterChangeReplacesOrWithdrawsOneThatIsDue() {
    node.carry(change);
    node.carry(approved(node.membership(), 2, roster(0, 5)));
    assertEquals(Optional.of(roster(0, 5).committee()), node.due());
    node.carry(approved(node.membership(), 3, roster(0, 4)));
    assertEquals(Optional.empty(), node.due());
    assertRefused(change, "replayed");
    node.end();
    assertRefused(approved(node.membership(), 3, roster(0, 5)), "replayed");
  }

  @Test
  void votersRejectWhatANodeRefuses() {
    Membership in = node.membership();
    Seat stolen = new Seat(seat(9).member(), seat(8).ethereum());
    Seat invalid =
        new Seat(new Member(new PublicKey(Bytes.wrap(new byte[32])), 1), Optional.empty());
    Seat bare = new Seat(seat(3).member(), Optional.empty());
    Change foreign = approved(Membership.of(node.genesis.withChainId(5)), 1, change.next());
    assertBothRefuse(approved(proposed(in, 1, change.next()), 2), "too_few_approvals", "too few");
    assertBothRefuse(foreign, "another_network", "does not match");
    assertBothRefuse(
        proposed(in, 1, roster(0, 5)).with(change.approvals()),
        "invalid_approval",
        "does not match");
    assertBothRefuse(approved(in, 2_000_000, change.next()), "invalid_change", "must be from 1");
    assertBothRefuse(
        approved(in, 1, new Roster(List.of(seat(0), stolen))), "invalid_change", "does not belong");
    assertBothRefuse(
        approved(in, 1, new Roster(List.of(seat(0), invalid))),
        "invalid_change",
        "not a valid public key");
    assertBothRefuse(
        approved(in, 1, new Roster(List.of(seat(0), seat(1), seat(2), bare))),
        "impossible_committee",
        "an address can change only");
    ChangeApproval one = change.approvals().getFirst();
    assertRejected(
        node, carrying(node, 1, Installment.of(change, List.of(one, one, one), 0)), "distinct");
    node.time = NOW + 1_001;
    assertBothRefuse(change, "expired", "expired");
    node.time = NOW;
    node.carry(approved(in, 1, roster(0, 5)));
    assertBothRefuse(change, "replayed", "already taken number 1");
    Change late = approved(in, 2, change.next());
    node.end();
    assertRefused(late, "replayed");
    assertRejected(
        node,
        carrying(node, 1, Installment.of(approved(late, 4), approved(late, 4).approvals(), 0)),
        "does not match the change");
  }

  @Test
  void aCommitteeThatTheEngineWouldNotAcceptIsRefused() {
    SampleNode dispersed =
        new SampleNode(genesis(0, 4).withAvailability(Availability.committee(3)));
    Change small = approved(dispersed.membership(), 1, roster(0, 2));
    assertEquals(
        "impossible_committee",
        assertThrows(ChangeException.class, () -> dispersed.members.submit(small)).code());
    assertRejected(
        dispersed,
        carrying(dispersed, 1, Installment.of(small, small.approvals(), 0)),
        "data availability committee needs 3");
  }

  @Test
  void everyAlteredByteOfAHeaderIsRejected() {
    node.members.submit(approved(node.membership(), 1, roster(0, 1)));
    for (int block = 0; block < 2; block++) {
      Bytes part = node.build(Optional.empty()).header().application();
      for (int i = 0; i < part.length(); i++) {
        byte[] altered = part.toByteArray();
        altered[i] ^= 1;
        assertNotEquals("", node.objection(node.block(0, Bytes.wrap(altered))), "byte " + i);
      }
      node.next();
    }
  }

  @Test
  void theGeneralFormatSeparatesTheApplicationsOwnData() {
    SampleNode any = new SampleNode(node.genesis, ChainFormat.GENERAL);
    any.ownData = Bytes.ofUtf8("own");
    any.carry(change);
    Bytes part = any.next().header().application();
    assertEquals(any.ownData, any.members.applicationData(any.tip().header()));
    for (int i = 0; i < part.length(); i++) {
      byte[] altered = part.toByteArray();
      altered[i] ^= (byte) 0x81;
      boolean isOwn = i >= part.length() - 7 && i < part.length() - 4;
      assertEquals(isOwn, any.objection(any.block(0, Bytes.wrap(altered))).isEmpty(), "byte " + i);
    }
    assertRejected(any, any.block(0, ChainFormat.GENERAL.join(Bytes.EMPTY, any.ownData)), "lacks");
    assertRejected(any, any.block(0, any.ownData), "lacks");
    BlockHeader ending = any.end().header();
    assertEquals(any.ownData, any.members.applicationData(ending));
    assertEquals(Optional.of(change.next().ethereum().hash()), EthereumCommittee.nextHash(ending));
    assertEquals(Bytes.EMPTY, any.members.applicationData(any.fallback().header()));
  }

  @Test
  void aChangeRequestsBlocksUntilOneHasIt() {
    node.members.submit(change);
    assertEquals(1, node.requestedBlocks);
    node.next();
    assertTrue(node.due().isPresent());
    node.next();
    assertEquals(1, node.requestedBlocks, "an idle network rests once it has the change");
  }

  @Test
  void anExpiryMustFitInAHeader() {
    Duration forever = Duration.ofMillis(View.MAX_VALUE);
    assertThrows(IllegalArgumentException.class, () -> node.members.propose(forever, _ -> {}));
  }

  @Test
  void aNodeHoldsTheChangeWithTheHighestNumber() {
    node.members.submit(change);
    assertRefused(approved(node.membership(), 1, roster(0, 5)), "replayed");
    node.members.submit(approved(node.membership(), 2, roster(0, 6)));
    assertRefused(change, "replayed");
    node.next();
    assertEquals(Optional.of(roster(0, 6).committee()), node.due());
  }

  @Test
  void twoHundredMembersSpanSeveralHeadersThatNoLeaderCanSpoil() throws Exception {
    Change large = approved(node.membership(), 1, roster(0, 200));
    node.members.submit(large);
    node.next();
    assertEquals(Optional.empty(), node.due());
    int arrived = Installment.of(large, large.approvals(), 0).seats().size();
    Installment rest = Installment.of(large, List.of(), arrived);
    List<Seat> reversed = new ArrayList<>(rest.seats());
    Collections.reverse(reversed);
    assertRejected(
        node,
        carrying(node, 1, new Installment(large.descriptor(), List.of(), reversed, rest.rest())),
        "not those that were approved");
    assertRejected(
        node, carrying(node, 1, Installment.of(large, large.approvals(), 0)), "members only");
    node.restart(node.tip().height().value());
    assertEquals(1, node.carry(large), "after a restart, the node continues where the chain is");
    assertEquals(Optional.empty(), HeaderPart.Ending.of(node.format, node.end().header()).roster());

    assertEquals(2, node.carry(approved(node.membership(), 2, roster(0, 160))));
    node.end();
    assertEquals(Optional.of(large.next()), node.members.roster(new Epoch(2)));
  }

  @Test
  @Tag("slow")
  void approvalsSpanHeadersAndEachProposerHasOneTally() {
    SampleNode large = new SampleNode(genesis(250, 950));
    Membership in = large.membership();
    Change honest = approved(in, 1, roster(0, 4));
    large.members.submit(honest);
    int size = 0;
    for (int round = 0; round < 2; round++) {
      large.next();
      Change faulty = approved(proposed(in, 5 + round, roster(5, 6)), Installment.FULL);
      assertRejected(
          large,
          carrying(
              large,
              1,
              Installment.ofApprovals(faulty.descriptor(), faulty.approvals().subList(0, 1))),
          "too few");
      MembersState state = MembersState.of(large.genesis, large.format);
      for (Block block : large.chain) {
        state = state.apply(block);
      }
      Bytes part = state.carrying(faulty, 1, NOW);
      large.decide(large.block(1, part));
      assertRejected(large, large.block(1, part), "too few distinct");
      assertTrue(round == 0 || large.snapshot().length() - size < 100, "the tally is replaced");
      size = large.snapshot().length();
    }
    SampleNode newcomer = large.newcomer();
    assertTrue(newcomer.restores(large.snapshot()));
    newcomer.decide(large.next());
    assertEquals(Optional.of(honest.next().committee()), newcomer.due());
  }

  private static Block carrying(SampleNode on, int leader, Installment installment) {
    return on.block(
        leader,
        new HeaderPart.Summary(1, 0, Hash.ZERO, Hash.ZERO, Optional.of(installment)).encoded());
  }

  private void assertBothRefuse(Change bad, String code, String reason) {
    assertRefused(bad, code);
    assertRejected(node, carrying(node, 1, Installment.of(bad, bad.approvals(), 0)), reason);
  }

  private void assertRefused(Change bad, String code) {
    Block before = node.build(Optional.empty());
    assertEquals(code, assertThrows(ChangeException.class, () -> node.members.submit(bad)).code());
    assertEquals(before, node.build(Optional.empty()));
  }

  private static void assertRejected(SampleNode on, Block block, String reason) {
    String objection = on.objection(block);
    assertTrue(objection.contains(reason), "expected '" + reason + "' in '" + objection + "'");
  }
}

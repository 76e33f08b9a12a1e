package io.hotshot4j.settlement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.internal.l1.BridgeCheck;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.Committees;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BridgeActivationTest {
  private static final Epoch SECOND = new Epoch(2);
  private static final Roster FORMER = new Roster(List.of(seat(1)));
  private static final Roster CURRENT = new Roster(List.of(seat(1), seat(2)));
  private static final Roster PARTIAL =
      new Roster(List.of(seat(1), Seat.of(new Member(seat(3).key(), 1))));

  private static Seat seat(int seed) {
    return Seat.of(Ed25519.insecureKeyPair(seed));
  }

  private static L1Bridge bridge(Epoch epoch, Roster roster) throws IOException {
    return bridge(BridgeKind.EVM, epoch, roster);
  }

  private static L1Bridge bridge(BridgeKind kind, Epoch epoch, Roster roster) throws IOException {
    BridgeCreation creation =
        new BridgeCreation(
            kind, Hash.ZERO, epoch, Committees.of(roster).hash(), 1, InboxContract.WINDOW);
    return new L1Bridge(
        creation.bridge().bytes(),
        EthereumAddress.ZERO.bytes(),
        creation.lightClient().bytes(),
        1,
        InboxContract.WINDOW,
        false);
  }

  private static BridgeCheck check(Roster current, Optional<Roster> due) {
    return new BridgeCheck(
        BridgeKind.EVM,
        Hash.ZERO,
        SECOND,
        due,
        epoch -> Optional.of(epoch.equals(SECOND) ? current : FORMER));
  }

  private static void assertRefused(String reason, Optional<String> objection) {
    assertTrue(objection.orElse("").contains(reason), objection::toString);
  }

  @Test
  void theAddressMustProveTheTrueCommitteeAndTheSettings() throws IOException {
    BridgeCheck check = check(CURRENT, Optional.empty());
    L1Bridge right = bridge(SECOND, CURRENT);
    assertEquals(Optional.empty(), check.objectionTo(right, SECOND));
    for (L1Bridge wrong :
        List.of(
            bridge(SECOND, FORMER),
            bridge(Epoch.FIRST, CURRENT),
            new L1Bridge(
                right.address(), right.exit(), right.lightClient(), 2, right.window(), false))) {
      assertRefused("was not created with", check.objectionTo(wrong, Epoch.FIRST));
    }
  }

  @Test
  void theFirstVersionIsRecognizedBeforeAndAfterItsActivation() throws IOException {
    BridgeCheck check = check(CURRENT, Optional.empty());
    L1Bridge old = bridge(BridgeKind.EVM.v1(), SECOND, CURRENT);
    assertNotEquals(bridge(SECOND, CURRENT), old);
    assertEquals(Optional.empty(), check.objectionTo(old, SECOND));
    L1Bridge active =
        new L1Bridge(old.address(), old.exit(), old.lightClient(), 1, old.window(), true);
    assertEquals(Optional.empty(), check.objectionTo(active, SECOND));
  }

  @Test
  void aBridgeOfAFormerEpochNeedsTheOperatorsConsent() throws IOException {
    BridgeCheck check = check(CURRENT, Optional.empty());
    assertRefused(
        "Ethereum.Builder.trustedEpoch(new Epoch(1))",
        check.objectionTo(bridge(Epoch.FIRST, FORMER), SECOND));
    assertEquals(Optional.empty(), check.objectionTo(bridge(Epoch.FIRST, FORMER), Epoch.FIRST));
  }

  @Test
  void formerEpochsNeedNoConsentWhileTheMembersHaveNotChanged() throws IOException {
    Epoch fourth = new Epoch(4);
    BridgeCheck check =
        new BridgeCheck(
            BridgeKind.EVM,
            Hash.ZERO,
            fourth,
            Optional.empty(),
            it -> Optional.of(it.equals(SECOND) ? FORMER : CURRENT));

    assertEquals(Optional.empty(), check.objectionTo(bridge(new Epoch(3), CURRENT), fourth));
    assertRefused("from epoch 2 on", check.objectionTo(bridge(SECOND, FORMER), fourth));
    assertRefused("from epoch 1 on", check.objectionTo(bridge(Epoch.FIRST, CURRENT), fourth));
  }

  @Test
  void anActiveBridgeNeedsOnlyItsCodeWhateverTheEpoch() throws IOException {
    BridgeCheck check =
        new BridgeCheck(
            BridgeKind.EVM, Hash.ZERO, new Epoch(99), Optional.empty(), _ -> Optional.empty());
    L1Bridge old = bridge(Epoch.FIRST, FORMER);
    Function<Bytes, Optional<String>> at =
        address ->
            check.objectionTo(
                new L1Bridge(address, old.exit(), old.lightClient(), 1, old.window(), true),
                check.current());

    assertEquals(Optional.empty(), at.apply(old.address()));
    assertRefused("was not created with", at.apply(old.lightClient()));
  }

  @Test
  void everyEpochSinceTheDeploymentNeedsAllAddresses() throws IOException {
    Epoch third = new Epoch(3);
    BridgeCheck check =
        new BridgeCheck(
            BridgeKind.EVM,
            Hash.ZERO,
            third,
            Optional.empty(),
            it -> Optional.of(it.equals(SECOND) ? PARTIAL : CURRENT));

    for (Epoch trusted : List.of(Epoch.FIRST, third)) {
      assertRefused("past epoch 2", check.objectionTo(bridge(Epoch.FIRST, CURRENT), trusted));
    }
    assertEquals(Optional.empty(), check.objectionTo(bridge(third, CURRENT), Epoch.FIRST));
  }

  @Test
  void everyCurrentAndComingMemberNeedsAnAddress() throws IOException {
    assertRefused(
        "no Ethereum address",
        check(PARTIAL, Optional.empty()).objectionTo(bridge(SECOND, PARTIAL), SECOND));
    assertRefused(
        "no Ethereum address",
        check(CURRENT, Optional.of(PARTIAL)).objectionTo(bridge(SECOND, CURRENT), SECOND));
  }

  @Test
  void aNodeNeedsItsMembersAndTheBlockTree() throws IOException {
    for (int lacking = 0; lacking < 4; lacking++) {
      Settlement.Builder builder = Settlement.builder();
      if (lacking != 0) {
        builder.members(Members.create());
      }
      if (lacking != 1) {
        builder.root(_ -> Optional.empty());
      }
      if (lacking != 2) {
        builder.paths((_, _) -> Optional.empty());
      }
      assertRefused(
          lacking < 3 ? "a bridge needs" : "before the node has started",
          builder.build().objectionToBridge(bridge(SECOND, CURRENT), Optional.empty()));
    }
  }
}

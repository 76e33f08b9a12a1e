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
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node proposes when a change is to be withdrawn, or its own state may be old. */
class WithdrawalTest {
  private SampleNode node = new SampleNode(genesis(0, 4));

  private Change withdrawal() {
    return approved(node.members.propose(Duration.ofDays(1), _ -> {}), 3);
  }

  private Change mistake(long number) {
    return approved(node.membership(), number, roster(0, 5));
  }

  private void assertWithdrawn(Change mistake) {
    assertEquals(Optional.empty(), node.due());
    assertEquals(
        "replayed", assertThrows(ChangeException.class, () -> node.members.submit(mistake)).code());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, MembersState.MAX_JUMP})
  void aChangeThatNoNodeHasSeenIsWithdrawnWhateverItsNumber(long number) {
    node.carry(withdrawal());
    assertWithdrawn(mistake(number));

    Change mistake = mistake(number);
    Installment installment = Installment.of(mistake, mistake.approvals(), 0);
    MembersState state = MembersState.of(node.genesis, node.format);
    Block forced = node.block(1, state.summary(1, Optional.of(installment)).encoded());
    assertTrue(node.objection(forced).contains("already taken number"), node.objection(forced));
  }

  @ParameterizedTest
  @EnumSource(ChainFormat.class)
  void theWithdrawalWinsIfTheChangeGetsAheadOfIt(ChainFormat format) {
    node = new SampleNode(node.genesis, format);
    Change withdrawal = withdrawal();
    node.carry(mistake(1));
    node.members.submit(mistake(2));
    node.carry(withdrawal);
    assertWithdrawn(mistake(1));
    assertWithdrawn(mistake(2));

    node.carry(approved(node.members.propose(Duration.ofDays(1), next -> next.add(seat(7))), 3));
    assertTrue(node.due().isPresent(), "later changes still work");
    node.carry(withdrawal());
    assertFalse(node.due().isPresent());
  }

  @Test
  void aNodeThatStaysOutOfDateProposesNothing() {
    node.staleReason =
        () -> {
          node.time += 10_000;
          return Optional.of("it is catching up");
        };
    assertEquals(
        Optional.of("it is catching up"), node.members.status().orElseThrow().staleReason());
    ChangeException refusal = assertThrows(ChangeException.class, this::withdrawal);
    assertEquals("behind", refusal.code());
    assertTrue(String.valueOf(refusal.getMessage()).contains("because it is catching up"));
  }

  @Test
  void aStoppedNodeIsOutOfDate() {
    node.members.use(null);
    assertEquals(
        Optional.of("it is not running"), node.members.status().orElseThrow().staleReason());
  }
}

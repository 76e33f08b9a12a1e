package io.hotshot4j.node.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class IgnoredCommitteeWarningTest {
  private final SampleNode node = new SampleNode(SampleMembers.genesis(0, 4));
  private long changes;

  private void name(int size) {
    node.named = () -> Optional.of(SampleMembers.roster(0, size).committee());
  }

  private void changeTo(int size) {
    node.carry(SampleMembers.approved(node.membership(), ++changes, SampleMembers.roster(0, size)));
    node.end();
  }

  private boolean isReported() {
    assertEquals(Optional.empty(), node.due());
    return node.members.ignoredCommittee().isPresent();
  }

  @Test
  void aNamedCommitteeIsReportedUntilItIsWithdrawn() {
    assertFalse(isReported());
    name(5);
    assertTrue(isReported());
    changeTo(6);
    assertTrue(isReported());
    node.restart(node.tip().height().value());
    assertTrue(isReported());
    name(6);
    assertFalse(isReported());
  }

  @Test
  void aCommitteeThatHasTakenOverIsNotReportedAfterLaterChanges() {
    name(5);
    changeTo(5);
    assertFalse(isReported());
    changeTo(6);
    assertFalse(isReported());
    node.restart(node.tip().height().value());
    assertFalse(isReported());
    name(4);
    assertTrue(isReported());
  }

  /** The engine asks for no committee while it applies the blocks of past epochs. */
  @Test
  void aNodeThatCatchesUpDoesNotReportACommitteeThatServedMeanwhile() {
    assertFalse(isReported());
    changeTo(5);
    changeTo(6);
    name(5);
    assertFalse(isReported());
    assertFalse(isReported());
  }

  @Test
  void anApplicationThatThrowsDoesNotHoldUpAChange() {
    node.named =
        () -> {
          throw new IllegalStateException("the database is down");
        };
    changeTo(5);
    assertEquals(5, node.membership().committee().size());
  }
}

package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.engine.scripted.Setup;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Blocks that are dated before their headers, which would defeat deadlines in contracts. */
class BackdatingTest {

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private final DrivenMember member = members.start();

  /** Returns a valid execution block of second 1, in a header of a later second. */
  private ProposedBlock inHeaderOf(long second) {
    ProposedBlock first = DrivenMembers.foreign(1);
    return member.proposal(
        member.genesis.block(),
        1,
        DrivenMember.millisOf(second),
        first.payload(),
        DrivenMember.hashOf(first));
  }

  @ParameterizedTest
  @ValueSource(longs = {14, 3600})
  void oneGetsNoVoteButIsAppliedIfOthersHaveDecidedIt(long second) {
    ProposedBlock block = inHeaderOf(second);

    Expect.assertFails(
        EngineException.class, "dated " + (second - 1) + " s before", () -> member.vote(block));
    assertEquals(List.of(), member.statuses("newPayload"));

    member.assertAccepts(block);
    member.decide(block);
    member.assertLabels(1, 1, 1);
  }

  @Test
  void twelveSecondsAreAllowed() {
    assertInstanceOf(Verdict.Accepted.class, member.vote(inHeaderOf(13)));
  }

  @Test
  void aLeaderWithASlowClockStaysWithinThem() {
    member.clockMillis.set(DrivenMember.millisOf(80));

    ProposedBlock block = member.buildAt(1, DrivenMember.millisOf(100));

    assertEquals(Setup.GENESIS_TIME + 88, DrivenMember.executionOf(block).timestamp());
    assertInstanceOf(Verdict.Accepted.class, member.vote(block));
  }
}

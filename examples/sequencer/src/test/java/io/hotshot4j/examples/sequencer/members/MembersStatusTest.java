package io.hotshot4j.examples.sequencer.members;

import static io.hotshot4j.examples.sequencer.members.SampleMembers.key;
import static io.hotshot4j.examples.sequencer.members.SampleMembers.roster;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.program.internal.members.MembersStatus;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whom a change waits for when key 4 replaces key 0 among four members. */
class MembersStatusTest {
  @Test
  void aRemovedMemberIsNotAwaitedIfTheOthersAreAQuorum() {
    assertEquals(keys(4), awaitedWithout(0, 4));
    assertEquals(keys(), awaitedWithout(0));
  }

  @Test
  void aRemovedMemberIsAwaitedIfTheQuorumNeedsIt() {
    assertEquals(keys(0, 1), awaitedWithout(0, 1));
  }

  @Test
  void aMemberThatStaysIsAwaited() {
    assertEquals(keys(1), awaitedWithout(1));
  }

  private static List<String> awaitedWithout(int... notReady) {
    return new MembersStatus.Due(
            1L,
            MembersStatus.Entry.of(roster(1, 5)),
            1,
            null,
            null,
            null,
            keys(notReady),
            null,
            null)
        .awaited(roster(0, 4).committee());
  }

  private static List<String> keys(int... seeds) {
    return IntStream.of(seeds).mapToObj(seed -> key(seed).publicKey().toString()).toList();
  }
}

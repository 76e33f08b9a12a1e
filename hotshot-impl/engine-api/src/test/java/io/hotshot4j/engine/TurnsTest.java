package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.engine.scripted.Setup;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The turns of leaders on a chain whose blocks are late, or dated ahead. */
class TurnsTest {
  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  @Test
  void allMembersBuildOnAChainThatIsSlowerThanItsPeriod() {
    DrivenMember everyLeader = members.start();
    Set<Long> builders = new HashSet<>();
    long view = 1;
    while (view < 40 && builders.size() < 4) {
      if (!everyLeader.lead(view).payload().transactions().isEmpty()) {
        builders.add(view % 4);
        view++; // The next view only decides this block.
      }
      view++;
    }
    assertEquals(Set.of(0L, 1L, 2L, 3L), builders);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 600})
  void aLeaderCanWaitOutAParentThatIsDatedAhead(int period) {
    DrivenMember leader =
        members.start(Setup.prague(), builder -> builder.blockPeriod(Duration.ofSeconds(period)));
    // A leader has a quarter of the timeout, and waits for nine tenths of that.
    long longest = leader.application.timing(Timing.defaults()).viewTimeout().toMillis() * 9 / 40;
    assertTrue(longest >= 1000L * (12 + period), longest + " ms");
  }
}

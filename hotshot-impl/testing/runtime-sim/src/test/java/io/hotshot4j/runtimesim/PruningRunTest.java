package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.runtimesim.PrunedCounter.Kind;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node prunes only what it can restart without, however its application keeps the state. */
@Tag("slow")
class PruningRunTest {
  private static final Set<Kind> REFUSED = Set.of(Kind.MEMORY, Kind.NEEDS_RECENT_BLOCKS);

  @ParameterizedTest
  @EnumSource
  void everyNodeRestartsWithItsState(Kind kind) {
    Map<String, Long> events = PruningRun.play(kind.ordinal(), _ -> {});
    assertTrue(events.containsKey(kind.name()), events::toString);
    assertEquals(REFUSED.contains(kind), events.containsKey("REFUSED"), events::toString);
  }
}

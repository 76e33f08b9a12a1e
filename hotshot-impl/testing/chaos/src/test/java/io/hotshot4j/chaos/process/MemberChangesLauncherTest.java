package io.hotshot4j.chaos.process;

import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs each scenario of {@code member-changes}. */
@Tag("full")
@Timeout(2400) // The scenario "kills" takes 20 minutes beside another job on two cores.
class MemberChangesLauncherTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @ParameterizedTest
  @EnumSource
  void passes(ChangeScenario scenario) {
    if (scenario == ChangeScenario.KILLS) {
      SlowDisk.obstacle().ifPresent(Assumptions::abort);
    }
    String recovery = "--longest-recovery=" + Launch.LONGEST_PAUSE.toSeconds();
    DrillLauncher.scenario(
        directory, "member-changes", scenario.code(), "--quick", "--rate=10", recovery);
  }
}

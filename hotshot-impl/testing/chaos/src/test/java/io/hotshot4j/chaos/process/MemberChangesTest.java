package io.hotshot4j.chaos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Combines the scenarios of {@code member-changes} on one network. */
@Timeout(600)
@Tag("full")
class MemberChangesTest {
  /** A shared machine adds seconds to any pause. The scenarios have the real limits. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @Test
  void allMembersAndTheVersionChangeUnderLoadAndKills(@TempDir Path directory) {
    long seed = Launch.chooseSeed();
    Figures figures = new Figures(System.out::println);
    figures.line("seed " + seed);
    var setup = new Setup(directory, seed, 10, true, LIMIT, figures);
    try (ChangingNetwork network = new ChangingNetwork(setup, 0, true, List.of())) {
      network.processes.useProtocolVersion(1, 0);
      network.start();
      ChangeParts parts = new ChangeParts(network);
      parts.grow();
      parts.dropFounders();

      // Each kill replaces a key. Founder 1 has been offline since epoch 3 began.
      BoundaryKills kills = new BoundaryKills(network, LIMIT);
      kills.run(BoundaryStep.BEGUN, false);
      parts.bringBack(1);
      new Followers(network).client(1);
      network.retire(List.of(1));

      kills.run(BoundaryStep.CERTIFIED, true, VersionSwitch.VERSION_2);
      VersionSwitch version = new VersionSwitch(network);
      long first = version.awaitVersion2();
      version.requireCommitVotes("after the switch");
      new Followers(network).verify(network.members().getFirst(), List.of(first));
      network.conclude();
    }
    assertEquals(List.of(), figures.faults());
  }
}

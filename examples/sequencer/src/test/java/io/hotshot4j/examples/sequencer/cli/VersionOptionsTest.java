package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.options.EpochOptions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The options for commit votes and the protocol version. */
class VersionOptionsTest {
  @ParameterizedTest
  @CsvSource({"'', 1, true", "--protocol-version=3, 3, true", "--commit-votes false, 1, false"})
  void commitVotesAreOnAndOnlyAnOptionRaisesTheVersion(
      String arguments, int allowedVersion, boolean commitVotes) {
    CommandLine line = SequencerProgram.commandLine(Map.of());
    line.parseArgs(("--cdn-url=tcp://localhost:1 --storage=memory " + arguments).split(" "));
    EpochOptions options = line.<SequencerProgram>getCommand().settings().epochs();
    assertEquals(allowedVersion, options.protocolVersion());
    assertEquals(commitVotes, options.commitVotes());
  }

  @Test
  void removedOptionsAreRefusedWithAdvice() {
    Run node = Run.of(SequencerProgram.commandLine(Map.of()), "--fast-finality");
    assertTrue(node.err().contains("commit votes are on by default"), node::err);
    Run server = Run.of(CdnServerProgram.commandLine(Map.of()), "--protocol-version=2");
    assertTrue(server.err().contains("an existing one keeps its own"), server::err);
  }
}

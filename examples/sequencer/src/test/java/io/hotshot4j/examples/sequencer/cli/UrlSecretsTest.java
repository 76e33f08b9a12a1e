package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.cli.Sources;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** No program prints the secrets of a URL, even of one that is given in the wrong place. */
class UrlSecretsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "tcp://SECRET:SECRET@localhost:1",
        "tcp://me:SECRET/SECRET@localhost:1",
        "tcp://localhost:1?token=a,SECRET",
        "me:SECRET@localhost:1"
      })
  void inErrorsAndSettings(String url) {
    for (Run run :
        List.of(
            Run.of(sequencer(Map.of()), "--cdn-url", url, "--port=1"),
            Run.of(sequencer(Map.of()), "--cdn-url=tcp://localhost:1", "--port=1", "--typo=" + url),
            Run.of(sequencer(Map.of("ESPRESSO_SEQUENCER_API_PORT", url)), "--cdn-url", url),
            Run.of(CdnServerProgram.commandLine(Map.of()), "-p", "1", "-n", "1", url),
            Run.of(
                VerifyProgram.commandLine(Map.of(), InputStream.nullInputStream()), "-g", url))) {
      assertNotEquals(0, run.exitCode());
      assertFalse(run.err().isEmpty() || run.toString().contains("SECRET"), run::toString);
    }

    CommandLine program = sequencer(Map.of("ESPRESSO_SEQUENCER_CDN_URL", url));
    program.parseArgs("--port=1");
    String settings = Sources.inForce(program.getCommandSpec());
    assertTrue(settings.contains("--cdn-url") && !settings.contains("SECRET"), settings);

    Exception refusal = assertThrows(IllegalArgumentException.class, () -> CdnAddress.parse(url));
    assertFalse(refusal.toString().contains("SECRET"), refusal::toString);
  }

  private static CommandLine sequencer(Map<String, String> environment) {
    return SequencerProgram.commandLine(environment);
  }
}

package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.crypto.Ed25519;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What the files in {@code examples/deploy} set is there, and the programs accept it. */
class DeployFilesTest {
  private static final Path DEPLOY = Path.of("..", "deploy");

  /** As in a file of variables, in one of Compose and in one of Kubernetes. */
  private static final Pattern SETTING =
      Pattern.compile("\\b(ESPRESSO_\\w+)(?:=|: |, value: )\"?([^\"}\\s]+)");

  private static final Pattern PROGRAM =
      Pattern.compile("examples/bin/([\\w-]+)|/app/bin/([\\w-]+)");
  private static final Pattern CLASS = Pattern.compile("class=(\\w+)");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compose.yaml",
        "kubernetes/network.yaml",
        "systemd/sequencer.env",
        "systemd/cdn-server.env"
      })
  void itsSettingsAreAccepted(String file, @TempDir Path volume) throws IOException {
    Map<String, String> set = new TreeMap<>();
    SETTING
        .matcher(Files.readString(DEPLOY.resolve(file)))
        .results()
        .forEach(found -> set.put(found.group(1), found.group(2).replace("$(POD_NAME)", "pod-0")));
    assertTrue(set.size() >= 4, set::toString);
    // The server's URL comes from a file with Compose, and from a ConfigMap with Kubernetes.
    String url = "tls://" + Ed25519.insecureKeyPair(1).publicKey().encoded().toHex() + "@cdn:20000";
    Path written = Files.writeString(volume.resolve("cdn.conf"), "cdn-url = " + url + "\n");
    set.replace("ESPRESSO_SEQUENCER_CONFIG", written.toString());
    if (Files.readString(DEPLOY.resolve(file)).contains("name: hotshot-cdn, key: url")) {
      set.put("ESPRESSO_SEQUENCER_CDN_URL", url);
    }
    int sequencers =
        accepted(
            set, "ESPRESSO_SEQUENCER", SequencerArguments.VARIABLES, SequencerProgram::commandLine);
    int servers =
        accepted(
            set,
            "ESPRESSO_CDN_SERVER",
            CdnServerArguments.VARIABLES,
            CdnServerProgram::commandLine);
    assertTrue(sequencers + servers == set.size(), set::toString);
  }

  /** How many of them are for a program. */
  private static int accepted(
      Map<String, String> set,
      String prefix,
      Map<String, String> known,
      Function<Map<String, String>, CommandLine> program) {
    Map<String, String> ours = new TreeMap<>(set);
    ours.keySet().removeIf(name -> !name.startsWith(prefix));
    ours.keySet().forEach(name -> assertTrue(known.containsValue(name), name));
    if (!ours.isEmpty()) {
      CommandLine line = program.apply(ours);
      assertDoesNotThrow(() -> line.parseArgs(), ours::toString);
      if (line.getCommand() instanceof SequencerProgram sequencer) {
        assertEquals(20_020, sequencer.settings().network().mesh().orElseThrow().port());
      }
    }
    return ours.size();
  }

  /** The image's name on Docker Hub is not ours. */
  @ParameterizedTest
  @ValueSource(strings = {"compose.yaml", "kubernetes/network.yaml"})
  void theImageIsNeverPulled(String file) throws IOException {
    String text = Files.readString(DEPLOY.resolve(file));
    long images = Pattern.compile("(?m)^ *image: ").matcher(text).results().count();
    assertTrue(images >= 2);
    assertEquals(
        images, Pattern.compile("(?i)pull_?policy: never").matcher(text).results().count());
  }

  /** The image declares /state, so a container without a mount there leaves a volume behind. */
  @Test
  void composeNamesEveryVolumeAndWaitsForASlowHost() throws IOException {
    String text = Files.readString(DEPLOY.resolve("compose.yaml"));
    assertEquals(
        6, Pattern.compile("volumes: \\[\"[\\w-]+:/state").matcher(text).results().count());
    assertTrue(text.contains("start_period: 10m"));
  }

  @Test
  void whatIsRunIsThere() throws Exception {
    int programs = 0;
    try (Stream<Path> files = Files.walk(DEPLOY)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = Files.readString(file);
        for (MatchResult run : PROGRAM.matcher(text).results().toList()) {
          Path program =
              run.group(1) != null
                  ? Path.of("..", "bin", run.group(1))
                  : DEPLOY.resolve("image/app/bin").resolve(run.group(2));
          assertTrue(Files.isExecutable(program), file + ": " + run.group());
          programs++;
        }
        for (MatchResult run : CLASS.matcher(text).results().toList()) {
          Class.forName(getClass().getPackageName() + "." + run.group(1));
          programs++;
        }
      }
    }
    assertTrue(programs >= 8, "programs " + programs);
  }
}

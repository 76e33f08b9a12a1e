package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinedLinesTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "storage = /state",
        "storage = '/state'",
        "storage = /state ",
        "storage =",
        "nats-url=nats://a:s3cr3t@b?user=c",
        "storage = /state # the large disk",
        "storage = /state # the large disk ",
        "storage = \"/state\" # see \"Disks\"",
        "# Who may submit",
        "# Who may submit ",
        "# Who may submit:",
        "# Who may submit?",
        "# See the manual.",
        "# Who may submit (all of them)",
        "# ------",
        "########",
        "#port = 1",
        "# port = 1 ",
        "# https://example.org/?a=b",
      })
  void aSettingThatWasAppendedToALineIsRefused(String line) throws IOException {
    for (String appended :
        List.of("submit-tokens = /t", "submit-tokens=/t", "key = '/a b' # ours", "Host = a")) {
      String message = SampleCommand.refusal(Map.of(), config("\n" + line + appended + "\n"));
      assertTrue(message.matches(".* line 2 ends in (another|the) setting.*"), message);
      assertFalse(message.contains("s3cr3t"), message);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "storage: /statekey: /k",
        "port: 1\n# the keykey: /k",
        "# tokenssubmit-tokens: /t",
        "# tokens--submit-tokens=/t",
        "# diskstorage = /my disk",
        "# all of it port = 1 host = a",
        "host = a# comment",
        "storage = /state#Logging",
        "storage = /state########",
        "storage = /state#",
        "host = 'a",
        "host = aESPRESSO_SEQUENCER_KEY=/k",
        "storage = /statemisspelt-name = 1"
      })
  void otherStylesAreRefusedToo(String text) throws IOException {
    String message = SampleCommand.refusal(Map.of(), config(text));
    assertTrue(message.contains("quote"), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#host = a",
        "# host = a",
        "## host=a # for tests",
        "# # host = a",
        "#### host = a",
        "# --host=a",
        "#\u00a0host\u00a0= a",
        "#   - host = a",
        "# submit-tokens: /t",
        "# e.g. host = a",
        "# Default: host = localhost",
        "# To listen everywhere, set host = 0.0.0.0",
        "# Setting host = 0.0.0.0 opens the API to all",
        "# host = a or host = b",
        "# The API port = 20001",
        "# Write `host = a`, \"host = b\" or (host = c)",
        "# Same as sequencer --host=a",
        "# Same as ESPRESSO_SEQUENCER_API_HOST=a",
        "# old-host = a",
        "# The key: keep it secret",
        "# Support: ops@example.org",
        "# nats-url = nats://localhost:4222?apikey=a&port=1",
        "# ==== storage ====",
        "host = a # was host = b",
        "nats-url = https://a/?apikey=b&port=1",
        "nats-url = nats://a:bW9ua2key=@localhost:4222",
        "nats-url = 'a host = b'"
      })
  void anOrdinaryLineIsAccepted(String line) throws IOException {
    assertEquals(8, SampleCommand.parse(Map.of(), config(line + "\nport = 8\n")).port);
  }

  @Test
  void aFileIsRefusedWhicheverLineBreakIsLost() throws IOException {
    List<String> lines =
        List.of(
            "# A node",
            "port = 8",
            "# Where it listens",
            "host = a # only here",
            "key=/k",
            "storage = /s");
    for (int i = 0; i + 1 < lines.size(); i++) {
      List<String> joined = new ArrayList<>(lines);
      joined.set(i, lines.get(i) + joined.remove(i + 1));
      String message = SampleCommand.refusal(Map.of(), config(String.join("\n", joined)));
      assertTrue(message.contains("line " + (i + 1)), message);
    }
  }

  @Test
  void aDataDirectoryWithTheJoinedNameMustBeKept() throws IOException {
    Path joined = Files.createDirectories(directory.resolve("statekey = k/consensus")).getParent();
    String message = SampleCommand.refusal(Map.of(), config("storage = " + joined));
    assertTrue(message.contains("rename that directory and keep using it"), message);
  }

  private String config(String text) throws IOException {
    return "--config=" + Files.writeString(directory.resolve("node.conf"), text);
  }
}

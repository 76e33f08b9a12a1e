package io.hotshot4j.program.internal.cli;

import static io.hotshot4j.program.internal.cli.SampleCommand.PREFIX;
import static io.hotshot4j.program.internal.cli.SampleCommand.parse;
import static io.hotshot4j.program.internal.cli.SampleCommand.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourcesTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "member:pa$$word@a:1",
        "${PATH}",
        "${NO_SUCH_VARIABLE}",
        "${NO_SUCH_VARIABLE:-x}",
        "$${sys:user.dir}$",
        "${bundle:program}",
        "@@x",
        "100%s %n",
        "a\\tb\\",
        "a\u00a0b \"c\" # d"
      })
  void aValueArrivesAsWritten(String value) throws IOException {
    assertArrives(value);
  }

  @Test
  void anyMixOfDollarSignsAndBracesArrives() throws IOException {
    List<String> parts = List.of("$", "$", "{", "}", "PATH", "env:", ":-", "x");
    Random random = new Random(1);
    for (int i = 0; i < 60; i++) {
      assertArrives(
          random.ints(8, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining()));
    }
  }

  private void assertArrives(String value) throws IOException {
    assertEquals(value, parse(Map.of(), "--host", value).host);
    assertEquals(value, parse(Map.of(PREFIX + "NATS_URL", value)).url);
    assertEquals(value, parse(Map.of(), config("nats-url = '" + value + "' # remark")).url);
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage", "key", "submit-tokens"})
  void anEmptyPathIsRefusedUnlessAnotherSourceHasOne(String name) throws IOException {
    String variable = KnownVariables.of(PREFIX, "--" + name);
    assertTrue(refusal(Map.of(variable, " ")).contains(variable + " is empty"));
    assertTrue(refusal(Map.of(), config(name + " = # later")).contains("line 1 is empty"));
    parse(Map.of(variable, ""), "--" + name + "=/a");
    parse(Map.of(variable, ""), config(name + " = /a"));
  }

  @Test
  void aPathWithADefaultValueIsRefusedWithThePathToWrite() throws IOException {
    String path = "${NO_SUCH_VARIABLE:-/disk}/state";
    assertTrue(refusal(Map.of(PREFIX + "STORAGE", path)).endsWith("write /disk/state"));
    assertTrue(refusal(Map.of(), config("storage = " + path)).endsWith("write /disk/state"));
  }

  private String config(String text) throws IOException {
    return "--config=" + Files.writeString(directory.resolve("node.conf"), text);
  }
}

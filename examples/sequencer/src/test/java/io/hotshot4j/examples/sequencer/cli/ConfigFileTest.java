package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.examples.sequencer.cli.CdnServerProgramTest.assertOneLine;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.cli.ConfigFile;
import io.hotshot4j.program.internal.cli.Sources;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ConfigFileTest {
  private static final String SAMPLE =
      "# Who it is\nport = 8\nstorage = /var/my node\ncdn-url = tcp://localhost:1\n";

  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void place() {
    file = directory.resolve("sequencer.conf");
  }

  @ParameterizedTest
  @CsvSource({
    "submit-tokens, ESPRESSO_SEQUENCER_SUBMIT_TOKENS",
    "tls-certificate, ESPRESSO_SEQUENCER_TLS_CERTIFICATE",
    "tls-key, ESPRESSO_SEQUENCER_TLS_KEY"
  })
  void anEmptyValueDoesNotTurnAProtectionOff(String name, String variable) throws IOException {
    Files.writeString(file, SAMPLE + name + " = # to be filled in\n");
    String[] withFile = {"--config", file.toString()};
    assertRefused(name + " in " + file + " line 5 is empty", Map.of(), withFile);
    assertRefused(variable + " is empty", Map.of(variable, " "));
    assertEquals(8, port(Map.of(variable, "given"), withFile));
    assertEquals(8, port(Map.of(variable, ""), "--config=" + file, "--" + name + "=given"));
  }

  private static void assertRefused(
      String reason, Map<String, String> environment, String... arguments) {
    String message =
        String.valueOf(
            assertThrows(CommandLine.ParameterException.class, () -> port(environment, arguments))
                .getMessage());
    assertTrue(message.contains(reason), message);
  }

  /** As people type, and Windows saves, the line of a setting. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "storage = /var/my node",
        "storage=/var/my node",
        "  storage\t=  /var/my node \t",
        "storage: /var/my node",
        "--storage=/var/my node",
        "Storage = /var/my node",
        "storage\u00a0= /var/my node",
        "storage = \"/var/my node\"",
        "storage = '/var/my node' # the large disk",
        "storage = /var/my node # the large disk",
        "# storage = a\r\n\r\nstorage = /var/my node\r\nhost = b\r\n",
        "host = b\rstorage = /var/my node\r",
      })
  void aLineMeansWhatItSays(String text) throws IOException {
    Files.writeString(file, text);
    assertEquals(Optional.of("/var/my node"), value("storage"), text);
  }

  @ParameterizedTest
  @CsvSource({"UTF-8,true", "UTF-8,false", "UTF-16LE,true", "UTF-16BE,true"})
  void editorsMayMarkTheirEncoding(String charset, boolean marked) throws IOException {
    write((marked ? "\ufeff" : "") + "storage = /var/Kn\u00f6tchen", Charset.forName(charset));
    assertEquals(Optional.of("/var/Kn\u00f6tchen"), value("storage"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "storage = 'a # b' | a # b",
        "storage = a#b | a#b",
        "storage = C:\\new\\table | C:\\new\\table",
        "storage = a = b | a = b",
        "storage = say \"a\" | say \"a\"",
      })
  void whatBelongsToAValueStays(String line, String value) throws IOException {
    Files.writeString(file, line);
    assertEquals(Optional.of(value), value("storage"));
  }

  /** As an empty variable does. */
  @ParameterizedTest
  @ValueSource(strings = {"storage =", "storage = # none yet", "storage = ''", "#storage = a"})
  void anEmptyValueSetsNothing(String line) throws IOException {
    Files.writeString(file, line);
    assertEquals(Optional.empty(), value("storage"));
  }

  @Test
  void theVariableNamesAFileUnlessTheOptionDoes() throws IOException {
    Files.writeString(file, SAMPLE);
    Path other = Files.writeString(directory.resolve("other"), SAMPLE.replace("8", "9"));
    Map<String, String> variable = Map.of("ESPRESSO_SEQUENCER_CONFIG", file.toString());
    assertEquals(8, port(variable));
    assertEquals(9, port(variable, "--config", other.toString()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "prot = 8 | line 2 | 'prot' | cdn-url, chain-id",
        "config = a | line 2 | 'config' | cdn-url, chain-id",
        "port = 8 | line 2 | port is already set | on line 1",
        "PORT = 9 | line 2 | port is already set | on line 1",
        "retrieval | line 2 | 'retrieval' is not followed | = and a value",
        "chain-id = x | line 2 | 'x' | from 0",
        "log-level = loud | line 2 | 'loud' | error, warn, info, debug or trace",
      })
  void whatIsWrongIsNamedWithFileAndLine(String line, String place, String what, String allowed)
      throws IOException {
    Files.writeString(file, "port = 1\n" + line + "\ncdn-url = tcp://localhost:1\n");
    assertFault(file.toString(), place, what, allowed);
  }

  @Test
  void aFileThatCannotBeReadIsNamed() throws IOException {
    assertFault("file not found: " + file);
    write("# f\u00fcr\nport = 8\n", StandardCharsets.ISO_8859_1);
    assertFault(file.toString(), "line 1", "UTF-8");
    Files.write(file, new byte[(1 << 20) + 1]);
    assertFault(file.toString(), "longer than 1048576 bytes");
    Files.delete(file);
    Files.createDirectory(file);
    assertFault(file.toString());
  }

  /** Who has a fault in the file needs help most. */
  @Test
  void helpIsGivenWhateverIsInTheFile() throws IOException {
    Files.writeString(file, "nonsense");
    Run run = run("--config", file.toString(), "--help");
    assertEquals(0, run.exitCode(), run.err());
    assertTrue(run.out().contains("--config=FILE"), run.out());
  }

  @Test
  void theSettingsInForceAreToldWithTheirSourcesAndWithoutSecrets() throws IOException {
    Files.writeString(file, SAMPLE + "retain = all\nchain-id = 5\nhost = b\n");
    CommandLine program =
        SequencerProgram.commandLine(
            Map.of(
                "ESPRESSO_SEQUENCER_API_HOST", "c", "ESPRESSO_SEQUENCER_KEY_PASSWORD", "s3cr3t"));
    program.parseArgs(
        "--config", file.toString(), "-c", "http://b:2/v3/key?x=1", "--retrieval=false");
    String told = Sources.inForce(program.getCommandSpec());
    assertEquals(
        "--chain-id 5, --port 8, --storage /var/my node (%s); --host c (environment);"
                .formatted(file)
            + " --cdn-url http://b:2/..., --retrieval false, --config %s (command line)"
                .formatted(file),
        told);
    assertFalse(told.contains("s3cr3t"), told);
  }

  private void write(String text, Charset charset) throws IOException {
    Files.write(file, text.getBytes(charset));
  }

  private Optional<String> value(String name) {
    return ConfigFile.read(file, java.util.List.of("storage", "host"))
        .find(name)
        .map(ConfigFile.Setting::value);
  }

  private static int port(Map<String, String> environment, String... arguments) {
    CommandLine program = SequencerProgram.commandLine(environment);
    program.parseArgs(arguments);
    return program.getCommandSpec().findOption("--port").getValue();
  }

  private void assertFault(String... parts) {
    Run run = run("--config", file.toString());
    assertEquals(2, run.exitCode(), run.err());
    assertOneLine(run, parts);
  }

  private static Run run(String... arguments) {
    return Run.of(SequencerProgram.commandLine(Map.of()), arguments);
  }
}

package io.hotshot4j.program.internal.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.cli.ProgramNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages name no Java call to an operator, and no option or command to an embedder. */
class MessagesTest {
  private static final Path ROOT = Path.of("../../..");

  /** What the sequencer, the EVM node and the CDN server consist of. */
  private static final List<String> SOURCES =
      List.of(
          "hotshot-api",
          "hotshot-impl/engine/core",
          "hotshot-impl/rollups/engine-api",
          "hotshot-impl/embedding/node",
          "hotshot-impl/rollups/query",
          "hotshot-impl/engine/runtime",
          "hotshot-impl/rollups/settlement",
          "hotshot-impl/engine/storage",
          "hotshot-impl/transport/cdn",
          "hotshot-impl/transport/nats",
          "hotshot-impl/transport/tcp",
          "examples/evm-node",
          "examples/sequencer");

  /** Words of other programs and of files, which only look like Java names. */
  private static final Pattern FOREIGN =
      Pattern.compile(
          "PostgreSQL|PgBouncer|[KMGT]iB|HotShot\\b(?!\\.)|WebSocket|JavaScript|OpenAPI|EthereumJS"
              + "|-XX:\\w+|currentSchema|socketTimeout|targetServerType|readOnly|cancunTime"
              + "|chainId|initialState|daCommittee|protocolVersion|maxTransactions|maxBlockBytes"
              + "|terminalTotalDifficulty|StateBridge"
              + "|stateRules|machineVersion|%n|(eth|engine)_\\w+|FinalizedState\\(.*");

  /** Parts of the messages about mistakes that only an embedder's own code can make. */
  private static final Set<String> FOR_EMBEDDERS =
      Set.of(
          "NodeOptions.withSnapshotEvery",
          "NodeOptions.withRetrieval",
          "NodeOptions.withRetainedBlocks is AUTOMATIC",
          "beginAnew",
          "new EthereumFields()",
          "set feeAddress, or feeRecipients",
          "canPrepend",
          "keepsEnds",
          "oldestNeededBlock",
          "durableState reports",
          "durableHeight",
          "snapshotCommitment",
          "SnapshotApplication",
          "DispersedApplication",
          "implement DurableApplication",
          "Secp256k1.publicKey",
          "ConsensusStorage.snapshotStore",
          "implement ConsensusStorage.keepSnapshot",
          "this node is given another storage",
          "openSnapshot returned null",
          "objectionToPending for",
          "unreadyReason failed",
          "a condition of broadcastWhile",
          "Settlement.Builder.key",
          "Settlement.Builder.members",
          "Settlement.Builder.root",
          "only the Members extension",
          "An EVM chain needs allowBridge",
          "cannot start with the L1 position",
          "CdnServerOptions.withGenesis",
          "CdnServer.Builder.key",
          "connection limits need",
          "must be 0 or more");

  private static final Pattern JAVA_NAME =
      Pattern.compile("\\b([A-Z][a-z]+[A-Z]\\w*|[A-Z][a-z]+\\.[a-zA-Z_]{3,}|[a-z]+[A-Z][a-z]+)");
  private static final Pattern OPTION_OR_COMMAND =
      Pattern.compile(
          "(?<![\\w-])--[a-z]|\\b(ESPRESSO|ROLLUP)_|keygen|evm-node|l2-adaptor|command:? '"
              + "|'(sequencer|cdn-server|stakes?|members) [a-z]|'(approve|deploy|backup|restore|inspect)[' ]");

  /** The options of Geth and npm. */
  private static final Pattern FOREIGN_OPTION =
      Pattern.compile("--(engine\\.|omit=|ignore-scripts|no-audit|no-fund|prefer-offline)");

  /** The start of a setting's declaration, with its ID. The Java name follows. */
  private static final String SETTING_ID = "new SettingName\\(\\s*\"\\w+\",\\s*";

  private static final Pattern JOINT = Pattern.compile("(?<!\")\"\\s*\\+\\s*\"");
  private static final Pattern COMMENT_OR_LITERAL =
      Pattern.compile(
          "(?s)/\\*.*?\\*/|//[^\\n]*|'\"'|\"\"\".*?\"\"\"|\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");

  @Test
  @Tag("slow")
  void everyJavaNameInAMessageIsOnlyForEmbedders() throws IOException {
    List<String> found = new ArrayList<>();
    int files = 0;
    for (String module : SOURCES) {
      try (Stream<Path> all = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          files++;
          withJavaNames(Files.readString(file))
              .forEach(text -> found.add(file.getFileName() + ": " + text));
        }
      }
    }
    assertTrue(files > 500, "the sources were not found");
    assertEquals(List.of(), found, "use plain words");
  }

  @Test
  void aNewJavaNameIsFound() {
    String source = "/* \"see a NodeBuilder\" */ fail(\"raise Node\"\n + \"Options.withLimit\");";
    assertEquals(List.of("raise NodeOptions.withLimit"), withJavaNames(source));
  }

  @Test
  @Tag("slow")
  void noMessageOfTheLibraryNamesAnOptionOrCommand() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : librarySources()) {
      withOptions(Files.readString(file)).forEach(it -> found.add(file.getFileName() + ": " + it));
    }
    assertEquals(List.of(), found, "use a SettingName");
  }

  @Test
  @Tag("slow")
  void programsNameExactlyTheSettingsThatTheLibraryDeclares() throws IOException {
    Pattern declaration = Pattern.compile("new SettingName\\(\\s*\"?(\\w*)");
    List<String> ids = new ArrayList<>();
    for (Path file : librarySources()) {
      declaration.matcher(Files.readString(file)).results().forEach(it -> ids.add(it.group(1)));
    }
    assertEquals(
        ids.stream().sorted().toList(),
        ProgramNames.SEQUENCER.allSettings().keySet().stream().sorted().toList(),
        "declare each ID once, as a literal, and name it in ProgramNames");
  }

  private static List<Path> librarySources() throws IOException {
    List<Path> files = new ArrayList<>();
    for (String part :
        List.of(
            "hotshot-api",
            "transport-spi",
            "hotshot-impl/engine",
            "hotshot-impl/transport",
            "hotshot-impl/ethereum",
            "hotshot-impl/embedding",
            "hotshot-impl/rollups")) {
      files.addAll(mainSources(ROOT.resolve(part)));
    }
    assertTrue(files.size() > 500, "the sources were not found");
    return files;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--retain", "retain less (--retain)", "see 'members status'", "set ROLLUP_PAYER"})
  void aNewOptionOrCommandIsFound(String text) {
    assertEquals(List.of(text), withOptions("if (--left < 0) fail(\"" + text + "\"); // --help"));
  }

  /** Does not enter the modules' build output, which other tests change meanwhile. */
  private static List<Path> mainSources(Path directory) throws IOException {
    Path sources = directory.resolve("src/main/java");
    if (Files.isDirectory(sources)) {
      try (Stream<Path> all = Files.walk(sources)) {
        return all.filter(Files::isRegularFile).toList();
      }
    }
    List<Path> files = new ArrayList<>();
    try (Stream<Path> children = Files.list(directory)) {
      for (Path module : children.filter(it -> Files.exists(it.resolve("pom.xml"))).toList()) {
        files.addAll(mainSources(module));
      }
    }
    return files;
  }

  private static List<String> withOptions(String source) {
    return literals(source.replaceAll(SETTING_ID, ""))
        .filter(it -> OPTION_OR_COMMAND.matcher(FOREIGN_OPTION.matcher(it).replaceAll("")).find())
        .toList();
  }

  private static Stream<String> literals(String source) {
    return COMMENT_OR_LITERAL
        .matcher(JOINT.matcher(source).replaceAll(""))
        .results()
        .flatMap(match -> Stream.ofNullable(match.group(1)));
  }

  private static List<String> withJavaNames(String source) {
    return literals(source.replaceAll(SETTING_ID + "(\"[^\"]*\",?\\s*)+", ""))
        .filter(text -> text.strip().contains(" "))
        .filter(text -> FOR_EMBEDDERS.stream().noneMatch(text::contains))
        .filter(text -> JAVA_NAME.matcher(FOREIGN.matcher(text).replaceAll("")).find())
        .toList();
  }
}

package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.examples.sequencer.members.SampleMembers.key;
import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.examples.sequencer.members.SampleMembers;
import io.hotshot4j.examples.sequencer.node.SampleSettings;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.commands.KeyProgram;
import io.hotshot4j.program.internal.commands.MembersProgram;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.query.Retention;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The commands, against a network whose only member is replaced. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class MembersProgramTest {
  private static final String FOUNDER = key(0).publicKey().toString();
  private static final String NEWCOMER = key(1).publicKey().toString();
  private static final String NOBODY = key(2).publicKey().toString();

  private final List<AutoCloseable> running = new ArrayList<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private Path directory = Path.of(".");
  private int cdnPort;
  private String founder = "";
  private String newcomer = "";

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    directory = temporary;
    Files.writeString(
        directory.resolve("genesis.json"), GenesisFile.format(SampleMembers.genesis(0, 1)));
    for (int seed = 0; seed < 3; seed++) {
      KeyFiles.write(directory.resolve(seed + ".pem"), key(seed), Optional.empty());
      write(
          seed + ".json",
          Run.of(KeyProgram.commandLine(SEQUENCER, Map.of()), "--member", file(seed + ".pem"))
              .out());
    }
    CdnServer server =
        CdnServer.start(
            CdnServerOptions.of(0, 1).withStartDelay(Duration.ZERO), Ed25519.verifier());
    running.add(server);
    cdnPort = server.port();
    Founders.home(directory.resolve("state-0"), key(0).publicKey());
    founder = node(0);
    newcomer = node(1);
  }

  private String node(int seed) {
    SequencerSettings settings =
        SampleSettings.of(
            0,
            new CdnAddress("localhost", cdnPort),
            Optional.of(directory.resolve(seed + ".pem")),
            Optional.of(directory.resolve("state-" + seed)),
            Optional.of(directory.resolve("genesis.json")),
            Retention.ALL);
    Sequencer node = Sequencer.start(settings);
    running.add(0, node);
    Eventually.value("node " + seed + " runs", () -> node.gateway().membersStatus());
    return "http://127.0.0.1:" + node.port();
  }

  @AfterAll
  void stop() throws Exception {
    // The commands set the level for the whole JVM.
    LogLevel.INFO.apply();
    for (AutoCloseable part : running) {
      part.close();
    }
  }

  @Test
  @Order(1)
  void badProposalsAreRefused() throws IOException {
    String entry = Files.readString(directory.resolve("1.json"));
    assertProposalFails("duplicate key", "--add", file("0.json"));
    assertProposalFails("added twice", "--add", file("1.json"), "--add", file("1.json"));
    assertProposalFails("would be empty", "--remove", FOUNDER);
    assertProposalFails("is not a member", "--remove", NOBODY);
    assertProposalFails("not a public key", "--remove", FOUNDER.substring(1));
    assertProposalFails("not in the next committee", "--stake", NOBODY + "=2");
    assertProposalFails("use --remove", "--stake", FOUNDER + "=0");
    assertProposalFails(
        "names a member twice", "--stake", FOUNDER + "=2", "--stake", FOUNDER + "=3");
    assertProposalFails(
        "must add up", "--add", file("1.json"), "--stake", FOUNDER + "=" + Long.MAX_VALUE / 2);
    assertProposalFails("nothing would change", "--stake", FOUNDER + "=1");
    // The library's advice names this program's commands and options.
    assertProposalFails("use --stake to change", "--add", file("0.json"));
    assertProposalFails("or add one (see --add", "--remove", FOUNDER);
    assertProposalFails("'sequencer members status' lists", "--remove", NOBODY);
    assertProposalFails("add it with --add", "--stake", NOBODY + "=2");
    assertFails("from 'members propose'", submit(founder, file("1.json")));
    assertProposalFails("mistyped", "--add", write("typo.json", entry.replace(NEWCOMER, NOBODY)));
    assertProposalFails(
        "not a public key", "--add", write("zero.json", entry.replace(NEWCOMER, "0".repeat(64))));
    assertProposalFails("does not begin with '{'", "--add", file("1.pem"));
    assertProposalFails("a digit is wrong", "--remove", "0".repeat(64));
    assertFails("not of the CDN server", run("status", "--url", "http://127.0.0.1:" + cdnPort));
    assertFails("unknown command 'list'", run("list", "--url", founder));
    assertFails("is not the HTTP API", run("status", "--url", founder + "/other"));
  }

  @Test
  @Order(2)
  void badChangesAreRefusedAndChangeNothing() throws IOException {
    String change = propose("bad.json", "--add", file("1.json"));
    String proposed = Files.readString(Path.of(change));
    assertFails("too few approvals", submit(founder, change));
    assertFails("Run 'sequencer members approve'", submit(founder, change));
    assertFails("is not a member", run("approve", change, "--key", file("1.pem")));
    assertEquals(proposed, Files.readString(Path.of(change)));

    String genesis = SampleMembers.genesis(0, 1).hash().toString();
    assertFails(
        "another network",
        submit(
            founder,
            approve(write("foreign.json", proposed.replace(genesis, Hash.ZERO.toString())))));
    assertFails(
        "expired",
        submit(founder, approve(write("old.json", proposed.replaceFirst("\\d{4}-", "2001-")))));
    assertFails("different changes", submit(founder, approve(change), file("old.json")));
    assertFails("an observer", submit(newcomer, change));
    String altered =
        write(
            "altered.json",
            Files.readString(Path.of(change)).replace("\"number\" : 1", "\"number\" : 2"));
    assertFails("altered after it was signed", submit(founder, altered));
    assertFails("altered after it was signed", run("approve", altered, "--key", file("0.pem")));
    assertContains("change due:       none", status(founder));
  }

  @Test
  @Order(3)
  void aMistypedKeyIsReportedAndCancelled() throws IOException {
    String change = approve(propose("mistyped.json", "--add", file("2.json")));
    assertFails(
        "may still take effect", run("submit", change, "--url", founder, "--timeout", "1s"));
    awaitStatus(founder, "not ready:        1\n  " + NOBODY);
    assertContains("patience ends:    2", status(founder));
    assertContains("unreachable:      1\n  " + NOBODY, status(founder));
    String cancellation = approve(propose("cancellation.json"));
    assertContains("cancelled", succeeded(submit(founder, cancellation)));
    assertContains("change due:       none", status(founder));
    assertFails("submitted before", submit(founder, change));
    assertFails("submitted before", submit(founder, cancellation));
  }

  @Test
  @Order(4)
  void anApprovedChangeIsShownAndCancelledBeforeItIsSubmitted() throws IOException {
    String change = propose("unwanted.json", "--add", file("1.json"));
    String unsigned = Files.readString(Path.of(change));
    String shown = succeeded(run("show", change));
    assertContains("add     " + NEWCOMER, shown);
    assertContains("not approved " + FOUNDER, shown);
    assertEquals(unsigned, Files.readString(Path.of(change)));
    assertContains("approved     " + FOUNDER, succeeded(run("show", approve(change))));
    assertFails("altered after it was signed", run("show", file("altered.json")));

    assertContains("cancelled", succeeded(submit(founder, approve(propose("early.json")))));
    assertFails("has been replaced", submit(founder, change));
    assertContains("change due:       none", status(founder));
  }

  @Test
  @Order(5)
  void aWrongEthereumKeyHoldsBackTheChange() throws Exception {
    String wrong = MemberAddress.of(key(1).publicKey(), key(2)::deriveSecret).encoded().toHex();
    String entry =
        "{\"key\": \"%s\", \"stake\": 1, \"ethereum\": \"0x%s\"}".formatted(NEWCOMER, wrong);
    String change = approve(propose("held.json", "--add", write("wrong.json", entry)));
    assertFails(
        "may still take effect", run("submit", change, "--url", founder, "--timeout", "1s"));

    awaitStatus(newcomer, "wrong key:        this node has a wrong Ethereum key");
    awaitStatus(founder, "held back:        the next members");
    JsonNode status = new ObjectMapper().readTree(get(founder + "/v0/members/status").body());
    assertContains(
        NEWCOMER + " has a wrong Ethereum key", status.at("/node/key_problem").asString(""));
    assertContains("--allow-uncertified-end", status.at("/due/held_back").asString(""));

    assertContains("cancelled", succeeded(submit(founder, approve(propose("released.json")))));
    assertFalse(status(founder).contains("wrong key"));
  }

  @Test
  @Order(6)
  void anObserverReplacesTheMemberWithoutARestart() throws IOException {
    String change =
        propose(
            "change.json",
            "--add",
            file("1.json"),
            "--remove",
            FOUNDER,
            "--stake",
            NEWCOMER + "=5");
    String copy = write("copy.json", Files.readString(Path.of(change)));
    Path password = Path.of(write("password", "secret\n"));
    KeyFiles.write(directory.resolve("encrypted.pem"), key(0), Optional.of("secret".toCharArray()));
    String shown =
        succeeded(
            run(
                "approve",
                copy,
                "--key",
                file("encrypted.pem"),
                "--key-password-file",
                password.toString()));
    assertContains(
        "add     "
            + NEWCOMER
            + "  stake 5  "
            + MemberAddress.of(key(1).publicKey(), key(1)::deriveSecret).address(),
        shown);
    assertContains("remove  " + FOUNDER, shown);
    assertContains("may leave:        no: it is a member", status(founder));

    assertContains("epoch 2 has begun", succeeded(submit(founder, change, copy)));
    awaitStatus(newcomer, NEWCOMER + ", a member");
    awaitStatus(founder, "may leave:        yes");
    awaitStatus(founder, "may destroy key:  unknown");
    Run again = submit(newcomer, copy);
    assertFails("cannot be replayed", again);
    assertFails("there is nothing to do", again);
    assertFails(
        "propose it again if you still want it; see 'sequencer members status'",
        submit(newcomer, file("mistyped.json")));
  }

  @Test
  @Order(7)
  void aNodeThatIsCutOffSaysSo() throws Exception {
    running.removeFirst().close();
    awaitStatus(founder, "up to date:       no: it is not connected");
    String status = status(founder);
    assertContains("unreachable:      1\n  " + NEWCOMER, status);
    assertContains("an observer as far as it knows", status);
    assertContains("may leave:        no: it is not connected", status);
    assertProposalFails("may not know the current members", "--add", file("2.json"));
  }

  @Test
  @Order(8)
  void aHeldNodeSignsNoState() throws Exception {
    String route = "/v0/state-signature/block/1";
    assertEquals(200, get(founder + route).statusCode());
    running.removeFirst().close();
    write("state-0/light-clients", "held\n");
    HttpResponse<String> refusal = get(node(0) + route);
    assertEquals(503, refusal.statusCode());
    assertContains("signs no state now", refusal.body());
  }

  private HttpResponse<String> get(String url) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
  }

  private void assertProposalFails(String reason, String... options) {
    Run run = proposal(options);
    assertFails(reason, run);
    assertEquals("", run.out());
  }

  private Run proposal(String... options) {
    return run(
        Stream.concat(Stream.of("propose", "--url", founder), Stream.of(options))
            .toArray(String[]::new));
  }

  private String propose(String name, String... options) throws IOException {
    return write(name, succeeded(proposal(options)));
  }

  private String approve(String change) {
    succeeded(run("approve", change, "--key", file("0.pem")));
    return change;
  }

  private static Run submit(String url, String... files) {
    return run(
        Stream.concat(Stream.of("submit", "--url", url, "--timeout", "60s"), Stream.of(files))
            .toArray(String[]::new));
  }

  private static String status(String url) {
    return succeeded(run("status", "--url", url));
  }

  private static void awaitStatus(String url, String text) {
    Eventually.value(text, () -> Optional.of(status(url)).filter(said -> said.contains(text)));
  }

  private static Run run(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        MembersProgram.run(
            SEQUENCER,
            List.of(arguments),
            Map.of(),
            program -> program.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)));
    return new Run(code, out.toString(), err.toString());
  }

  private static String succeeded(Run run) {
    assertEquals(0, run.exitCode(), run.err());
    return run.out();
  }

  private static void assertFails(String reason, Run run) {
    assertNotEquals(0, run.exitCode(), run.out());
    assertContains(reason, run.err());
    assertFalse(run.err().contains("\tat "), run.err());
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), "expected '" + expected + "' in: " + text);
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private String write(String name, String content) throws IOException {
    return Files.writeString(directory.resolve(name), content).toString();
  }
}

package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.examples.sequencer.state.SampleChains;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.commands.ProgressLines;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What an operator sees of the programs for a data directory. */
class StateProgramsTest {
  @TempDir private Path temporary = Path.of(".");
  private Path state = Path.of(".");

  @BeforeEach
  void fill() {
    state = temporary.resolve("state");
    SampleChains.fill(state, 20);
  }

  /** The programs say less, and other tests want to hear more. */
  @AfterEach
  void logAgain() {
    LogLevel.INFO.apply();
  }

  private static Run piped(InputStream in, ByteArrayOutputStream out, Object... arguments) {
    String[] rest =
        List.of(arguments).stream().skip(1).map(Object::toString).toArray(String[]::new);
    return Run.of(
        StatePrograms.commandLine(SEQUENCER, arguments[0].toString(), Map.of(), in, out)
            .orElseThrow(),
        rest);
  }

  private static Run run(Object... arguments) {
    return piped(InputStream.nullInputStream(), new ByteArrayOutputStream(), arguments);
  }

  private static String good(Object... arguments) {
    Run run = run(arguments);
    assertEquals(0, run.exitCode(), run.err());
    return run.out() + run.err();
  }

  private static void fails(String why, Object... arguments) {
    Run run = run(arguments);
    assertEquals(1, run.exitCode(), run.out());
    assertEquals(1, run.err().lines().count(), run.err());
    assertTrue(run.err().contains(why), run.err());
  }

  @Test
  void inspectSaysWhatIsThere() throws Exception {
    KeyFiles.write(state.resolve("key.pem"), Ed25519.insecureKeyPair(2), Optional.empty());
    String text = good("inspect", state);
    for (String part :
        List.of(
            "chain 0, genesis " + SampleChain.GENESIS.hash(),
            "1, from block 1, protocol version " + SampleChain.GENESIS.protocolVersion(),
            "4, all of them store payloads",
            "3: " + Ed25519.insecureKeyPair(3).publicKey() + ", stake 1",
            Ed25519.insecureKeyPair(2).publicKey() + ", member 2",
            "1 to 20, the last one in view 20",
            "will rejoin before it signs")) {
      assertTrue(text.contains(part), text);
    }
    JsonNode json =
        new ObjectMapper()
            .readTree(good("inspect", "--json", state).getBytes(StandardCharsets.UTF_8));
    assertEquals(20, json.path("chain").path("lastHeight").asLong(), json.toString());
    assertEquals(4, json.path("epoch").path("members").size(), json.toString());
    assertEquals(2, json.path("key").path("member").asInt(), json.toString());
    assertTrue(json.path("signed").path("isLost").asBoolean(), json.toString());
    assertTrue(json.path("bytes").path("blocks").asLong() > 1000, json.toString());
  }

  @Test
  void inspectCountsAcceptedTransactionsThatAreNotDecided() throws IOException {
    ByteBuffer log = ByteBuffer.allocate(1024);
    for (String payload : List.of("payload 3", "nobody has decided this", "nor this")) {
      byte[] bytes = SampleChain.transaction(3, payload).bytes().toByteArray();
      CRC32C crc = new CRC32C();
      crc.update(bytes);
      log.putInt(bytes.length).putInt((int) crc.getValue()).put(bytes);
    }
    Files.write(state.resolve("accepted.log"), Arrays.copyOf(log.array(), log.position()));
    String text = good("inspect", state);
    assertTrue(text.contains("2 transactions are not in the latest 20 blocks"), text);
    assertFalse(text.contains("accepted.log is damaged"), text);
    Files.write(state.resolve("accepted.log"), Arrays.copyOf(log.array(), log.position() - 1));
    text = good("inspect", state);
    assertTrue(text.contains("accepted.log is damaged"), text);
  }

  @Test
  void inspectTellsWhatIsDamaged() throws IOException {
    Files.delete(state.resolve("genesis.json"));
    Files.write(state.resolve("consensus/safety"), new byte[100]);
    String text = good("inspect", state);
    assertTrue(text.contains("PROBLEM"), text);
    assertTrue(text.contains("genesis.json is missing"), text);
    assertTrue(text.contains("safety is damaged"), text);
    assertTrue(text.contains("1 to 20"), text);
  }

  @Test
  void checkNamesTheFirstFault() throws IOException {
    assertTrue(good("check", state).contains("good: blocks 1 to 20"));
    Path log = state.resolve("consensus/log-0000000000000001");
    byte[] bytes = Files.readAllBytes(log);
    bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("payload 10")] ^= 1;
    Files.write(log, bytes);
    fails("is corrupt; a running node fetches block 10 again", "check", state);
    fails("directory not found", "check", temporary.resolve("missing"));
    fails("consensus/ is missing", "check", temporary);
  }

  @Test
  void checkTellsWhatTheNextStartRepairs() throws IOException {
    assertFalse(good("check", state).contains("repairs"));
    Path log = state.resolve("consensus/log-0000000000000001");
    Files.write(log, new byte[] {1, 2, 3}, StandardOpenOption.APPEND);
    String text = good("check", state);
    assertTrue(text.contains("the next start repairs this crash damage: truncated 3 bytes"), text);
  }

  @Test
  void aChainGoesThroughAPipe() {
    ByteArrayOutputStream pipe = new ByteArrayOutputStream();
    Run export = piped(InputStream.nullInputStream(), pipe, "export", state, "-");
    assertEquals(0, export.exitCode(), export.err());
    assertEquals("", export.out());
    Path other = temporary.resolve("other");
    Run taken =
        piped(
            new ByteArrayInputStream(pipe.toByteArray()),
            new ByteArrayOutputStream(),
            "import",
            "-",
            other);
    assertEquals(0, taken.exitCode(), taken.err());
    assertTrue(taken.out().contains("imported blocks 1 to 20"), taken.out());
    assertTrue(taken.out().contains(SampleChain.GENESIS.hash().toString()), taken.out());
    good("check", other);
  }

  @Test
  void theProgramsShowAndRequireAChangeOfMembers() {
    Path changed = temporary.resolve("changed");
    Hash end = SampleChains.fillWithAChange(changed);
    String text = good("inspect", changed);
    assertTrue(text.contains("2, from block 3") && text.contains("checkpoint  2:" + end), text);
    good("backup", changed, temporary.resolve("backup"));
    text = good("restore", temporary.resolve("backup"), temporary.resolve("restored"));
    assertTrue(
        text.contains("epoch 2, which has 2 members") && text.contains("'sequencer recover "),
        text);

    Path file = temporary.resolve("chain");
    Path other = temporary.resolve("other");
    good("export", changed, file);
    fails("holds another chain", "import", file, other, "--checkpoint", "2:" + Hash.ZERO);
    fails("holds another chain", "import", file, other, "--checkpoint", "1:" + end);
    fails("before the checkpoint", "import", file, other, "--checkpoint", "4:" + end);
    assertTrue(
        run("import", file, other, "--checkpoint", "2").err().contains("must be HEIGHT:HASH"));
    assertFalse(Files.exists(other));
    good("import", file, other, "--checkpoint", "2:" + end);
  }

  @Test
  void aBackupOfAChainThatSettlesAsksForAnObserver() throws Exception {
    String warning = "needs an observer at another site";
    assertFalse(good("backup", state, temporary.resolve("plain")).contains(warning));
    for (String mark : List.of("light-clients", "signed-states")) {
      Files.createFile(state.resolve(mark));
      assertTrue(good("backup", state, temporary.resolve(mark)).contains(warning));
      Files.delete(state.resolve(mark));
    }
  }

  @Test
  void aBackupComesBackWithItsKeyOnlyIfThatWasWanted() throws Exception {
    Path key = state.resolve("key.pem");
    KeyFiles.write(key, Ed25519.insecureKeyPair(2), Optional.empty());
    Path without = temporary.resolve("without");
    Files.createDirectory(Path.of(state.toString(), "notes"));
    String notes = good("backup", state, without);
    assertTrue(notes.contains("the backup does not include the key"), notes);
    assertTrue(notes.contains("omits files that the node has not written: notes"), notes);
    assertTrue(
        Bytes.wrap(Files.readAllBytes(without)).toHex().indexOf(Bytes.ofUtf8("PRIVATE").toHex())
            < 0);
    fails("already exists", "backup", state, without);
    Path unmounted = temporary.resolve("disk");
    fails("there is no directory " + unmounted, "backup", state, unmounted.resolve("monday"));
    assertTrue(Files.notExists(unmounted));
    assertTrue(good("restore", without, temporary.resolve("a")).contains("copy the key of"));

    Path with = temporary.resolve("with");
    good("backup", "--with-key", state, with);
    Path restored = temporary.resolve("b");
    good("restore", with, restored);
    assertEquals(-1, Files.mismatch(key, restored.resolve("key.pem")));
    good("check", restored);
    fails("is not empty", "restore", with, restored);
    fails("is a backup; use 'restore'", "import", with, temporary.resolve("c"));
    fails("not the data directory of a node that has run", "check", temporary);
    Files.delete(restored.resolve("key.pem"));
    fails("no --with-key", "backup", "--with-key", restored, temporary.resolve("d"));
  }

  /** The guide tells operators to keep these two files. */
  @Test
  @Tag("slow")
  void restoreAndImportAcceptTheKeptKeyAndGenesis() throws Exception {
    try (FileStorage storage = FileStorage.open(state.resolve("consensus"))) {
      storage.recover();
      var owner = Optional.of(Ed25519.insecureKeyPair(2).publicKey());
      storage.append(StoredRecords.withoutMemory(SampleChain.GENESIS, owner), Durability.SYNCED);
    }
    KeyFiles.write(state.resolve("key.pem"), Ed25519.insecureKeyPair(2), Optional.empty());
    Path backup = temporary.resolve("backup");
    Path withKey = temporary.resolve("with-key");
    Path export = temporary.resolve("export");
    good("backup", state, backup);
    good("backup", "--with-key", state, withKey);
    good("export", state, export);

    for (Path file : List.of(backup, withKey, export)) {
      String command = file.equals(export) ? "import" : "restore";
      Path kept = kept(2, SampleChain.GENESIS, Optional.empty());
      assertFalse(good(command, file, kept).contains("copy the key"));
      assertEquals(Ed25519.insecureKeyPair(2).publicKey(), NodeHome.of(kept).publicKey());
      good("check", kept);
      Path foreign = kept(2, SampleChain.GENESIS.withChainId(7), Optional.empty());
      fails("but the genesis in " + foreign + " is", command, file, foreign);
      assertTrue(Files.notExists(foreign.resolve("consensus")));
    }
    Path other = kept(3, SampleChain.GENESIS, Optional.empty());
    fails(other.resolve("key.pem") + " is the key of node", "restore", backup, other);
    fails(other.resolve("key.pem") + " is the key of node", "restore", withKey, other);
    Path encrypted = kept(2, SampleChain.GENESIS, Optional.of("secret".toCharArray()));
    fails("is encrypted and differs", "restore", withKey, encrypted);
    assertTrue(good("restore", backup, encrypted).contains("kept key.pem"));
    Files.writeString(other.resolve("accepted.log"), "");
    fails("it contains accepted.log", "restore", backup, other);
  }

  private Path kept(int key, Genesis genesis, Optional<char[]> password) throws IOException {
    NodeHome home = NodeHome.of(Files.createTempDirectory(temporary, "kept"));
    home.store(genesis);
    KeyFiles.write(home.keyFile(), Ed25519.insecureKeyPair(key), password);
    return home.path();
  }

  @Test
  void aNewDiskBehindALinkTakesABackupOrAChain() throws Exception {
    for (String[] commands : new String[][] {{"backup", "restore"}, {"export", "import"}}) {
      Path found = Files.createDirectories(temporary.resolve(commands[0] + "-disk/lost+found"));
      Path link = Files.createSymbolicLink(temporary.resolve(commands[1]), found.getParent());
      Path file = temporary.resolve(commands[0]);
      fails("is a directory", commands[0], state, link);
      good(commands[0], state, file);
      fails("is a file, not a directory", commands[1], file, file);
      good(commands[1], file, link + "/");
      good("check", found.resolveSibling(""));
      assertTrue(Files.isDirectory(found) && Files.isSymbolicLink(link));
    }
  }

  @Test
  void aBackupSaysWhichKeyToKeep() throws Exception {
    assertTrue(good("backup", state, temporary.resolve("a")).contains("the file given with --key"));
    Path key = state.resolve("key.pem");
    KeyFiles.write(key, Ed25519.insecureKeyPair(2), Optional.empty());
    assertTrue(good("backup", state, temporary.resolve("b")).contains("back up " + key));
  }

  /** Nothing is made of a backup that has suffered. */
  @Test
  void aDamagedBackupIsRefusedBeforeAnythingIsWritten() throws IOException {
    Path backup = temporary.resolve("backup");
    good("backup", state, backup);
    byte[] bytes = Files.readAllBytes(backup);
    bytes[bytes.length - 100] ^= 1;
    Files.write(backup, bytes);
    Path target = temporary.resolve("target");
    fails("is damaged at block 20: checksum mismatch", "restore", backup, target);
    assertTrue(Files.notExists(target));
  }

  /** The library's tools serve such a home. These would write a file that they cannot read. */
  @Test
  void theChainOfAnotherApplicationIsRefusedBeforeAFileIsWritten() throws IOException {
    NodeHome home = NodeHome.of(temporary.resolve("home"));
    Genesis genesis = Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())));
    home.store(genesis);
    Application other =
        new Application() {
          @Override
          public CompletionStage<Verdict> validate(ProposedBlock block) {
            return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
          }

          @Override
          public CompletionStage<Void> onDecide(DecidedBlock block) {
            return CompletableFuture.completedStage(null);
          }
        };
    home.nextStart().markNewKey(home.publicKey());
    try (HotShotNode node =
        HotShot.node(genesis)
            .crypto(Ed25519.suite(home.key()))
            .transport(MemoryNetwork.create().endpoint(home.publicKey().toPeerId()))
            .storage(FileStorage.open(home.consensus()))
            .application(other)
            .start()) {
      node.submitForReceipt(Transaction.ofUtf8("+1")).toCompletableFuture().join();
    }
    Path file = temporary.resolve("file");
    String why = "the chain belongs to another application";
    fails(why, "backup", home.path(), file);
    fails(why, "export", home.path(), file);
    fails(why, "check", home.path());
    assertTrue(Files.notExists(file));

    ChainTools.of(home).backup(file);
    ChainTools.of(NodeHome.of(temporary.resolve("restored"))).restore(file);
  }

  @Test
  void progressIsToldEveryFewSeconds() {
    StringWriter told = new StringWriter();
    AtomicLong seconds = new AtomicLong();
    ProgressLines lines =
        new ProgressLines(
            new PrintWriter(told), () -> TimeUnit.SECONDS.toNanos(seconds.getAndIncrement()));
    for (int done = 0; done <= 7; done++) {
      lines.at("blocks checked", done * 100, 1000);
    }
    assertEquals(
        List.of("blocks checked: 500 of 1000, 100 per second, 5 s left"),
        told.toString().lines().toList());
  }
}

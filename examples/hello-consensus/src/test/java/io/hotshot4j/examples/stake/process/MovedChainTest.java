package io.hotshot4j.examples.stake.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.crypto.Secp256k1Key;
import io.hotshot4j.examples.process.PackagedJar;
import io.hotshot4j.examples.stake.PruningValidator;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The proof-of-stake example continues an old chain, as separate processes over the CDN. */
@Tag("slow")
class MovedChainTest {
  private static final String VALIDATOR = "io.hotshot4j.examples.stake.Validator";
  private static final String PRUNED = "the log has no block 1";
  private static final String LAST_BLOCK = "SELECT max(number) FROM blocks";
  private static final int NEWCOMER = 4;
  private static final int TAMPERED = 5;
  private static final int OTHER_BLOCK = 6;

  @TempDir private Path directory;
  private final int port = ProcessNetwork.freePort();
  private final List<String> keys = new ArrayList<>();
  private int starts;
  private final List<Program> programs = new ArrayList<>();

  @AfterEach
  void stop() {
    programs.forEach(Program::close);
  }

  @Test
  void continuesFromOldBlocksAndFromDatabases() throws Exception {
    List<Program> members = startOnOldChain();
    Program first = members.get(0);
    first.await("the first new block", () -> !blocks(first).isEmpty());
    assertEquals(1_001, blocks(first).getFirst());
    submit(0, NEWCOMER, 10);
    first.await("a block that is not pruned", () -> blocks(first).contains(1_005L));
    refusesOtherStates();

    for (Program member : members) {
      member.await("a pruned log", () -> member.output().contains(PRUNED));
    }
    members.get(3).kill();
    ProcessNetwork.wipe(directory.resolve("home3"));
    long kept = select(3, LAST_BLOCK);
    long copied = copyDatabase(NEWCOMER);
    Program returned = start(3);
    Program newcomer = start(NEWCOMER);
    assertContinues(returned, kept);
    assertContinues(newcomer, copied);
    awaitVote(returned, 3);

    submit(NEWCOMER, NEWCOMER, 1);
    newcomer.await("the second epoch", () -> newcomer.output().contains("in epoch 2"));
    awaitVote(newcomer, NEWCOMER);
    assertEquals(9, select(NEWCOMER, account("balance", NEWCOMER)));
    String hash = "SELECT hash FROM blocks WHERE number = " + (select(NEWCOMER, LAST_BLOCK) - 1);
    for (int node : List.of(0, 3)) {
      first.await("the same block", () -> text(NEWCOMER, hash).equals(text(node, hash)));
    }
  }

  private List<Program> startOnOldChain() throws IOException {
    for (int node = 0; node <= OTHER_BLOCK; node++) {
      byte[] secret = Sha256.hash(Bytes.ofUtf8("key " + node)).toByteArray();
      Files.writeString(directory.resolve("key" + node), "0x" + Bytes.wrap(secret).toHex());
      keys.add(Secp256k1Key.of(secret).publicKey().toString());
    }
    String founders = String.join(" ", keys.subList(0, 4));
    launch("old", VALIDATOR, "old home0.db 1000 " + founders).awaitSuccess();
    launch("genesis", VALIDATOR, "genesis genesis.json home0.db " + founders).awaitSuccess();
    launch("cdn", VALIDATOR, "cdn genesis.json " + port);
    List.of(1, 2, 3, OTHER_BLOCK).forEach(this::copyDatabase);
    // This copy has stopped one block early.
    text(OTHER_BLOCK, "DELETE FROM blocks WHERE number = 1000");
    text(OTHER_BLOCK, "UPDATE accounts SET balance = 999");
    for (int node = 0; node < 4; node++) {
      launch("mark", VALIDATOR, "mark home%d key%1$d".formatted(node)).awaitSuccess();
    }
    return Stream.of(0, 1, 2, 3).map(this::start).toList();
  }

  private void refusesOtherStates() {
    long copied = copyDatabase(TAMPERED);
    text(TAMPERED, "UPDATE accounts SET balance = 5000 WHERE key = '" + keys.get(1) + "'");
    Program tampered = start(TAMPERED);
    Program otherBlock = start(OTHER_BLOCK);
    assertRefused(tampered, "database does not belong to this chain");
    assertEquals(copied, select(TAMPERED, LAST_BLOCK));

    assertRefused(otherBlock, "the state after the last old block");
    assertEquals(999, select(OTHER_BLOCK, LAST_BLOCK));
  }

  private static void assertRefused(Program node, String reason) {
    assertNotEquals(0, node.awaitEnd());
    assertTrue(node.log().contains(reason), node::tail);
  }

  /** The node has neither fetched the beginning of the chain nor applied a block again. */
  private static void assertContinues(Program node, long last) {
    node.await("a block", () -> !blocks(node).isEmpty() && node.output().contains(PRUNED));
    assertEquals(last + 1, blocks(node).getFirst());
    assertFalse(node.output().contains("block " + last + " "));
  }

  /** A reward rises only if a decided certificate has the member's vote. */
  private void awaitVote(Program program, int node) {
    AtomicLong before = new AtomicLong(Long.MAX_VALUE);
    long from = select(0, LAST_BLOCK) + 3; // Earlier blocks may have votes of the former process.
    program.await("three more blocks", () -> select(0, LAST_BLOCK) >= from);
    program.await(
        "a reward for a vote",
        () -> {
          long reward = select(0, account("reward", node));
          return reward > before.getAndSet(reward);
        });
  }

  private String account(String column, int node) {
    return "SELECT " + column + " FROM accounts WHERE key = '" + keys.get(node) + "'";
  }

  /** Submits the sender's first order at member 0. */
  private void submit(int from, int to, long amount) throws IOException {
    String line = "key" + from + " " + keys.get(to) + " 0 " + amount + "\n";
    Files.writeString(directory.resolve("input"), line);
  }

  /** Copies the database of member 0, which may be running, and returns the last block's number. */
  private long copyDatabase(int node) {
    text(0, "VACUUM INTO '" + directory.resolve("home" + node + ".db") + "'");
    return select(node, LAST_BLOCK);
  }

  private long select(int node, String query) {
    return Long.parseLong(text(node, query));
  }

  /** Runs a statement, and returns its first value, or an empty text if it has none. */
  private String text(int node, String command) {
    String url = "jdbc:sqlite:" + directory.resolve("home" + node + ".db");
    try (var sql = DriverManager.getConnection(url);
        var statement = sql.prepareStatement(command)) {
      var rows = statement.execute() ? statement.getResultSet() : null;
      return rows != null && rows.next() ? rows.getString(1) : "";
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<Long> blocks(Program node) {
    return node.output()
        .lines()
        .filter(line -> line.matches("block \\d+ in epoch \\d+"))
        .map(line -> Long.valueOf(line.split(" ", -1)[1]))
        .toList();
  }

  private Program start(int node) {
    String arguments =
        "run home%d key%d genesis.json tcp://127.0.0.1:%d".formatted(node, node, port);
    return launch("node" + node + "-" + starts++, PruningValidator.class.getName(), arguments);
  }

  /** Starts a program in the test's directory. Member 0 reads from the named pipe "input". */
  private Program launch(String name, String main, String arguments) {
    String script =
        name.startsWith("node0")
            ? "cd \"$0\" && mkfifo input && exec \"$@\" <>input"
            : "cd \"$0\" && exec \"$@\"";
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, directory.toString()));
    command.addAll(Program.java("-cp", PackagedJar.CLASS_PATH, main));
    command.addAll(List.of(arguments.split(" ", -1)));
    var program =
        new Program(
            name,
            directory.resolve(name + ".log"),
            directory.resolve(name + ".out"),
            () -> command);
    programs.add(program);
    program.start();
    return program;
  }
}

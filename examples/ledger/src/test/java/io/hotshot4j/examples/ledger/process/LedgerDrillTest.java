package io.hotshot4j.examples.ledger.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/** Four ledgers under load. Each fault leaves a quorum only if the previous victim votes again. */
@Tag("full")
class LedgerDrillTest {
  /** More than a snapshot interval plus the retained blocks. */
  private static final int BLOCKS = 150;

  private final long startedAt = System.nanoTime();
  private final List<LedgerProcess> members = new CopyOnWriteArrayList<>();

  @Test
  void endsWithEqualState(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws IOException {
    List<LedgerProcess> all = LedgerProcess.create(directory, 5, 4);
    members.addAll(all.subList(0, 4));
    try {
      startAll();
      try (Load load = new Load(members)) {
        report("started", load);
        crash(1, _ -> false, load);
        report("kill -9", load);
        crash(2, file -> !file.equals("key.pem"), load);
        assertUsedASnapshot(members.get(2));
        report("wiped node", load);
        crash(3, file -> file.startsWith("ledger.db"), load);
        report("deleted database", load);
        replaceFirstMember(all.get(4));
        report("member replaced", load);
        crash(1, file -> !file.equals("key.pem"), load);
        report("wiped in epoch 2", load);
        members.forEach(LedgerProcess::kill);
        startAll();
        report("kill -9 of all", load);
        load.audit();
        System.out.println("all balances are right: " + load);
      }
      assertEqualState();
    } finally {
      all.forEach(LedgerProcess::kill);
    }
  }

  private void startAll() throws IOException {
    for (LedgerProcess member : members) {
      member.start(members);
    }
    members.forEach(LedgerProcess::awaitReady);
  }

  private void crash(int index, Predicate<String> lost, Load load) throws IOException {
    LedgerProcess victim = members.get(index);
    victim.kill();
    try (Stream<Path> files = Files.list(victim.home)) {
      for (Path file : files.filter(it -> lost.test(it.getFileName().toString())).toList()) {
        FileSystemUtils.deleteRecursively(file);
      }
    }
    advance(load);
    victim.start(members);
    victim.awaitReady();
  }

  private void replaceFirstMember(LedgerProcess newcomer) throws IOException {
    newcomer.start(members);
    newcomer.await("its start", () -> newcomer.health().has("reason"));
    String keys =
        Stream.concat(Stream.of(newcomer), members.stream().skip(1))
            .map(node -> node.key.toString())
            .collect(Collectors.joining(","));
    for (int i = 1; i <= 3; i++) {
      assertEquals(
          "{\"result\":" + (i == 3) + "}",
          members.get(i).post("/members?keys=" + keys, "Token", LedgerProcess.TOKEN).body());
    }
    newcomer.await("epoch 2", () -> newcomer.health().path("epoch").asLong(0) == 2);
    assertUsedASnapshot(newcomer);
    LedgerProcess former = members.set(0, newcomer);
    former.await("mayLeave", () -> former.health().path("mayLeave").asBoolean(false));
    former.kill();
  }

  private static void assertUsedASnapshot(LedgerProcess node) {
    assertTrue(node.log().contains("from the snapshot at height"), node::log);
  }

  private long height() {
    return members.get(0).health().path("height").asLong(0);
  }

  private void advance(Load load) {
    long target = height() + BLOCKS;
    members
        .get(0)
        .await(
            "height " + target,
            () -> {
              load.check();
              return height() >= target;
            });
  }

  private void report(String stage, Load load) {
    advance(load);
    long seconds = Duration.ofNanos(System.nanoTime() - startedAt).toSeconds();
    System.out.printf("%4d s  %-17s height %d, %s%n", seconds, stage, height(), load);
  }

  private void assertEqualState() {
    members
        .get(0)
        .await(
            "equal heights",
            () -> {
              List<JsonNode> states = members.stream().map(LedgerProcess::health).toList();
              if (states.stream().map(it -> it.required("height")).distinct().count() > 1) {
                return false;
              }
              for (JsonNode state : states) {
                System.out.println(
                    "height " + state.get("height") + ": " + state.get("commitment"));
                assertEquals(states.getFirst().required("commitment"), state.get("commitment"));
              }
              return true;
            });
  }
}

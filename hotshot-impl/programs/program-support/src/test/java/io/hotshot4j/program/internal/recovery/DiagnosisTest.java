package io.hotshot4j.program.internal.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.program.internal.recovery.Directory.Condition;
import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import io.hotshot4j.program.internal.recovery.NodeReport.Safety;
import io.hotshot4j.program.internal.recovery.NodeReport.Seat;
import io.hotshot4j.program.internal.recovery.NodeReport.State;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A node is written as its record (Intact, Waiting, Lost), its height, and flags: ready, held, on a
 * fork, started for a joint recovery or one from backups at height 9, an observer, past a jump of
 * the views, pruned up to its last block, in a later epoch of its own ("e"), or with a query
 * database or signed states. A silent member is "?", or "-" if it is declared absent. The first
 * node has the directory.
 */
class DiagnosisTest {
  private static final List<String> KEYS =
      IntStream.range(0, 7)
          .mapToObj(it -> Ed25519.insecureKeyPair(it).publicKey().toString())
          .toList();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNFINISHED     | L0 I9 I9 I9           | UNFINISHED_RESTORE | bank restore "$BACKUP"
          DAMAGED_RECORD | L5 I9 I9 I9           | DAMAGED_RECORD     | bank rejoin '/my node'
          DAMAGED        | I5 I9 I9 I9           | DAMAGED_FILES      | Only if it refuses
          STOPPED        | I5 I9 I9 I9           | STOPPED            | --copied
          STOPPED        | I5 ? ? ?              | STOPPED            | its state is unknown
          STOPPED        | I9 L0 L0 L0           | STOPPED            | --home '/my node' $OPTIONS
          STOPPED        | L0 I9 I9 I9           | LOST_DISK          | no decided block
          STOPPED        | L0 I9 I9 I9 I9 I9 ?   | LOST_DISK          | no decided block
          STOPPED        | L0 ? ? ?              | UNREACHABLE        | bank restore
          STOPPED        | L5o I9 I9             | STOPPED            | bank run
          STOPPED        | I5f I9r I9r I9r       | OTHER_CHAIN        | mktemp
          STOPPED        | I9f I9r I9r I9r       | OTHER_CHAIN        | mktemp
          STOPPED        | I12f I9r I9r I9r      | OTHER_CHAIN        | only copy
          STOPPED        | I12f I9 I9 I9         | OTHER_CHAIN        | State elsewhere: a PostgreSQL
          STOPPED        | I12fe I9r I9r I9r     | OTHER_CHAIN        | mktemp
          RUNNING        | I12fe I9rv I9rv I9rv  | OTHER_CHAIN        | stop the node
          STOPPED        | I12fp I9rv I9rv I9rv  | MISSED_RECOVERY    | mktemp
          STOPPED        | I5f I9rvp I9rvp I9rvp | MISSED_RECOVERY    | may continue another chain
          STOPPED        | I12 I9rv I9rv I9rv    | MISSED_RECOVERY    | mktemp
          STOPPED        | I5 I9rvp I9rvp I9rv   | STOPPED            | bank run
          STOPPED        | I5 I9rp I9rp I9rp     | STOPPED            | bank run
          STOPPED        | I12 I9r I9r I9r       | STOPPED            | bank run
          STOPPED        | I12v I9rf I9rf ?      | STOPPED            | bank run
          RUNNING        | L12f L9 L9 L9         | CHAINS_DIFFER      | mktemp
          RUNNING        | L9 L9q L9 L9          | FROM_BACKUPS       | do not drop or empty it
          RUNNING        | L9bhs L9bh L9bh L9bh  | HELD               | mv '/my node'/signed-states
          RUNNING        | L9b L9bhs L9b L9b     | HELD               | Next: run this command on those
          STOPPED        | I5 I9rf I9r I9r       | STOPPED            | bank run
          RUNNING        | L9f L9 L9 L9          | CHAINS_DIFFER      | mktemp
          RUNNING        | I9r ? ? ?             | READY              | Next: nothing
          RUNNING        | I12rb I12 I12 I12     | READY              | Next: nothing
          RUNNING        | L5 I9 I9 I9           | NOT_READY          | wait
          RUNNING        | L9 I9 I9 ?            | UNREACHABLE        | --absent
          RUNNING        | L9 L9 L9 ?            | UNREACHABLE        | --absent
          RUNNING        | L9 I9 I9 -            | JOINT_RECOVERY     | --without
          RUNNING        | L5 L0 I8 I9           | JOINT_RECOVERY     | recover-from '/my node' 9:
          RUNNING        | L9 W9j W9j W9j        | JOINT_RECOVERY     | recover-from '/my node' 9:
          RUNNING        | L9b L9b I9b I9b       | JOINT_RECOVERY     | recover-from '/my node' 9:
          RUNNING        | L0 I9                 | JOINT_RECOVERY     | recover-from '/my node' 9:
          RUNNING        | L0 L0 I9              | JOINT_RECOVERY     | recover-from '/my node' 9:
          RUNNING        | L0 L0 L0 L0 I9 I9 I9  | JOINT_RECOVERY     | recover-from '/my node' 9:
          RUNNING        | L9j L9 I9j I9j        | RECOVERING         | recover-from DIR 9:
          RUNNING        | L0 L0 L0 L0 L0 I9 I9  | FROM_BACKUPS       | recover-from '/my node' 9:
          RUNNING        | L5 L0 L9 L7           | FROM_BACKUPS       | until L1 passes its height
          RUNNING        | L5 L0 L0 I9 I9o       | FROM_BACKUPS       | ABOVE HEIGHT 9
          RUNNING        | L9                    | FROM_BACKUPS       | recover-from '/my node' 9:
          RUNNING        | L9 L9 L9 -            | FROM_BACKUPS       | have not answered for lost
          RUNNING        | L9 L9bh L9bh L9bh     | FROM_BACKUPS       | recover-from '/my node' 9:
          RUNNING        | L9bh L12 L9bh L9bh    | FROM_BACKUPS       | recover-from '/my node' 12:
          RUNNING        | L9bh L9bh L9bh L9bh   | HELD               | bank restore
          RUNNING        | L9 L9 I9bh I9bh       | HELD               | wait
          RUNNING        | L5bh L9b L9b L9b      | RECOVERING         | wait
          RUNNING        | L5 L5 L5 L5 I9o       | LATER_BLOCKS       | bank backup
          RUNNING        | L0 L0 L0 L0           | NO_BLOCKS          | bank restore
          RUNNING        | I9 I9 - -             | TOO_FEW_KEYS       | bank export
          """)
  void findsTheSituation(Condition condition, String nodes, Situation expected, String words) {
    Diagnosis facts = facts(condition, nodes);
    assertEquals(expected, facts.advice().situation());
    assertTrue(text(facts).contains(words), text(facts));
    if (text(facts).contains("recover-from '")) {
      assertEquals(expected == Situation.FROM_BACKUPS, text(facts).contains(" --backups"));
    }
  }

  private static String text(Diagnosis facts) {
    Path home = Path.of("/my node");
    return new AdviceText(
            facts,
            List.of(),
            new Steps("bank", "run --home", home, home.resolve("key.pem"), ""),
            ExternalState.QUERY_DATABASE)
        .text();
  }

  @ParameterizedTest
  @EnumSource(names = {"STOPPED", "DAMAGED", "DAMAGED_RECORD"})
  void aCopyIsNeverStartedWithItsSafetyRecord(Condition condition) {
    Diagnosis facts = facts(condition, "I5 I9 I9 I9");
    String text = text(new Diagnosis(facts.directory(), facts.answers(), Set.of(), true));
    assertTrue(text.contains("bank rejoin '/my node'"), text);
  }

  @Test
  void aCopyWithoutARecordIsRejoinedToo() {
    Diagnosis facts = facts(Condition.STOPPED, "L0 ? ? ?");
    assertEquals(Situation.COPIED, situation(facts.directory(), facts.answers(), true));
  }

  @Test
  void aCopyOfAnAbandonedChainIsNotStarted() {
    Diagnosis facts = facts(Condition.STOPPED, "I5f I9r I9r I9r");
    assertEquals(Situation.OTHER_CHAIN, situation(facts.directory(), facts.answers(), true));
  }

  @Test
  void namesNoCheckpointOfAnAbandonedChainAndNoUnusedDatabase() {
    assertFalse(text(facts(Condition.STOPPED, "I12fe I9r I9r I9r")).contains("--checkpoint"));
    assertFalse(text(facts(Condition.RUNNING, "L9 L9 L9 L9")).contains("PostgreSQL"));
  }

  @Test
  @Tag("slow")
  void givesUpBlocksOnlyIfAllAreAccountedForAndTooFewSurvive() {
    List<String> kinds = List.of("I9", "W9", "I9bh", "L9", "?", "-");
    for (List<String> nodes : Lists.cartesianProduct(kinds.subList(0, 4), kinds, kinds, kinds)) {
      Advice advice = facts(Condition.RUNNING, String.join(" ", nodes)).advice();
      if (advice.plan().filter(Plan::fromBackups).isPresent()) {
        assertFalse(nodes.contains("?"), nodes::toString);
        assertTrue(nodes.stream().filter(it -> it.matches("[IW].*")).count() < 2, nodes::toString);
      }
    }
  }

  @Test
  void countsStakeAndEachKeyOnce() {
    assertEquals(
        Situation.JOINT_RECOVERY, facts(Condition.RUNNING, "I9 L0 L0 L0", 2).advice().situation());
    Diagnosis once = facts(Condition.RUNNING, "I9 L0 L0 L0");
    List<NodeReport> twice =
        Stream.concat(once.answers().stream(), once.answers().stream()).toList();
    assertEquals(Situation.FROM_BACKUPS, situation(once.directory(), twice, false));
  }

  @Test
  void checksTheKeyAndTheProcessFirst() {
    Diagnosis running = facts(Condition.RUNNING, "I9 I9 I9 I9");
    Diagnosis stopped = facts(Condition.STOPPED, "I9 I9 I9 I9");
    assertEquals(Situation.RUNS_ELSEWHERE, situation(stopped.directory(), running.answers(), true));
    assertEquals(Situation.NO_OWN_ANSWER, situation(running.directory(), stopped.answers(), false));
    assertEquals(Situation.COPIED, situation(stopped.directory(), stopped.answers(), true));
    assertEquals(
        Situation.NO_KEY, situation(Directory.unusable(Condition.STOPPED, ""), List.of(), false));
  }

  @Test
  void aReportHasOnlyBlocksAndKeysInTheValuesOfCommands() {
    assertThrows(
        IllegalArgumentException.class, () -> new Plan(true, block(9, false) + " x", List.of()));
    assertThrows(IllegalArgumentException.class, () -> new Seat(KEYS.getFirst() + " x", 1));
  }

  private static Situation situation(
      Directory directory, List<NodeReport> answers, boolean isCopy) {
    return new Diagnosis(directory, answers, Set.of(), isCopy).advice().situation();
  }

  private static Diagnosis facts(Condition condition, String text) {
    return facts(condition, text, 1);
  }

  private static Diagnosis facts(Condition condition, String text, long ownStake) {
    List<String> nodes = List.of(text.split(" ", -1));
    List<Seat> members =
        IntStream.range(0, nodes.size())
            .filter(it -> !nodes.get(it).contains("o"))
            .mapToObj(it -> new Seat(KEYS.get(it), it == 0 ? ownStake : 1))
            .toList();
    List<NodeReport> reports = new ArrayList<>();
    Set<String> absent = new HashSet<>();
    for (int i = 0; i < nodes.size(); i++) {
      if (nodes.get(i).equals("-")) {
        absent.add(KEYS.get(i));
      } else if (!nodes.get(i).equals("?")) {
        reports.add(report(KEYS.get(i), nodes.get(i), members, height(nodes.getFirst())));
      }
    }
    String own = nodes.getFirst();
    Set<String> conflicts =
        reports.stream()
            .filter(it -> it.height() < height(own) && !own.contains("p"))
            .filter(it -> !it.decided().equals(block(it.height(), own.contains("f"))))
            .map(NodeReport::key)
            .collect(Collectors.toSet());
    Directory directory =
        new Directory(
            condition,
            Optional.of(KEYS.getFirst()),
            Optional.of(reports.getFirst()),
            "",
            conflicts);
    return new Diagnosis(
        directory,
        reports.subList(condition == Condition.RUNNING ? 0 : 1, reports.size()),
        absent,
        false);
  }

  private static NodeReport report(String key, String node, List<Seat> members, long asked) {
    boolean isFork = node.contains("f");
    return new NodeReport(
        "genesis",
        key,
        node.contains("e") ? 2 : 1,
        node.contains("e") ? members.subList(0, 1) : members,
        node.contains("e") ? block(10, isFork) : null,
        block(height(node), isFork),
        height(node) + (node.contains("v") ? 1L << 50 : 0),
        node.contains("q")
            ? ExternalState.QUERY_DATABASE
            : node.contains("f") ? null : ExternalState.NONE,
        asked <= height(node) && !node.contains("p") ? block(asked, isFork) : null,
        node.startsWith("I") ? Safety.INTACT : node.startsWith("W") ? Safety.WAITING : Safety.LOST,
        node.contains("r") ? State.READY : node.contains("h") ? State.HELD : State.NOT_READY,
        node.matches(".*[jb].*") ? new Plan(node.contains("b"), block(9, false), List.of()) : null,
        node.contains("s") ? "stop it and delete /my node/signed-states" : "");
  }

  private static long height(String node) {
    return Long.parseLong(node.replaceAll("\\D", ""));
  }

  private static String block(long height, boolean isFork) {
    return "%d:0x%064x".formatted(height, isFork ? height + 100 : height);
  }
}

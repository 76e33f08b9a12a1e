package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Events;
import io.hotshot4j.state.typed.Since;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TableModel.Owed;
import io.hotshot4j.support.internal.text.FailureStackLog;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the changes of state rules version 4, and that earlier rules stay as they were. */
class FourthRulesTest {
  private static final Table<Owed, Long> OWED = Table.of("owed", Owed.class, Long.class);
  private static final Instant PRECISE = Instant.parse("2030-01-31T12:00:00.001999Z");

  /** Says "TITLE" everywhere, except in one place. */
  private record Speaker(String place, boolean isDeclared) implements StateMachine<Object> {
    private String word(String here) {
      return here.equals(place) ? "TİTLE" : "TITLE";
    }

    private void emit(Store state, String here) {
      state.emit("said", Bytes.ofUtf8(word(here)));
    }

    @Override
    public Optional<Class<?>> resultType(int version) {
      return isDeclared ? Optional.of(String.class) : Optional.empty();
    }

    @Override
    public void beginBlock(Store state, BlockInfo block) {
      emit(state, "beginBlock");
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      emit(state, message.data().utf8());
      if (message.data().utf8().equals("failed message")) {
        throw new IllegalStateException();
      }
    }

    @Override
    public Outcome<Object> execute(Store state, Transaction call, BlockInfo block) {
      switch (call.utf8()) {
        case "done" -> {
          state.emit(word("type"), Bytes.EMPTY);
          emit(state, "data");
          return Outcome.done(word("result"));
        }
        case "refused" -> {
          emit(state, "kept");
          state.keep();
          emit(state, "discarded");
          return Outcome.never(word("reason"));
        }
        case "later" -> {
          emit(state, "postponed");
          return Outcome.later();
        }
        default -> {
          if (call.utf8().equals(place.equals("caller") ? "one" : "other")) {
            emit(state, "");
          }
          state.keep();
          return Outcome.never("no");
        }
      }
    }

    @Override
    public void endBlock(Store state, BlockInfo block) {
      emit(state, "endBlock");
    }
  }

  private static Hash commitment(Genesis genesis, Speaker machine) {
    Chain chain = new Chain(genesis, machine);
    Bytes sender = Bytes.ofHex("11".repeat(20));
    chain.deposit(sender, 1, "message");
    chain.deposit(sender, 1, "failed message");
    chain.run("done", "refused", "later", "one", "other");
    return chain.state.commitment();
  }

  /** An event or a result may have this text, and members must agree on both. */
  @Test
  void aBlockHasTheSameTextOnEveryNode() {
    Chain chain = new Chain(Chain.FOURTH, (_, _, block) -> Outcome.done("in " + block));
    assertEquals("in block 1", chain.run("where").getFirst().result());
  }

  @ParameterizedTest
  @CsvSource({
    "beginBlock, true",
    "message, true",
    "type, true",
    "data, true",
    "result, true",
    "kept, true",
    "caller, true",
    "endBlock, true",
    "failed message, false",
    "discarded, false",
    "postponed, false",
    "reason, false"
  })
  void theCommitmentCoversWhatCallersAndSubscribersGet(String place, boolean isCovered) {
    Speaker usual = new Speaker("nowhere", true);
    Speaker other = new Speaker(place, true);
    assertEquals(
        isCovered, !commitment(Chain.FOURTH, usual).equals(commitment(Chain.FOURTH, other)));
    assertEquals(commitment(Chain.THIRD, usual), commitment(Chain.THIRD, other));
  }

  @ParameterizedTest
  @CsvSource({"data, event", "result, declared result"})
  void theComparisonOfReportsNamesTheCall(String place, String line, @TempDir Path directory)
      throws IOException {
    for (String each : List.of("nowhere", place)) {
      Chain chain = new Chain(Chain.FOURTH, new Speaker(each, true));
      try (OutputStream out = Files.newOutputStream(directory.resolve(each))) {
        BlockReport report = new BlockReport(out, Chain.FOURTH.block());
        var run = chain.begin(() -> false).reportingTo(report, new FailureStackLog());
        assertEquals(Optional.empty(), run.add(chain.request("refused", "done"), _ -> false));
        report.end(run.finish().trie().commitment().toString());
      }
    }
    Driver.mentions(
        BlockReport.compare(directory.resolve("nowhere"), directory.resolve(place)),
        "the first difference is in step 3",
        "\"done\"",
        place + ": " + line);
  }

  @Test
  void aResultWithoutADeclaredTypeIsNotCovered() {
    Hash undeclared = commitment(Chain.FOURTH, new Speaker("nowhere", false));
    assertEquals(undeclared, commitment(Chain.FOURTH, new Speaker("result", false)));
    assertNotEquals(undeclared, commitment(Chain.FOURTH, new Speaker("nowhere", true)));
  }

  @Test
  void theStoredHashIsAsSpecified() {
    Chain chain = new Chain(Chain.FOURTH, new Speaker("nowhere", true));
    chain.run("later", "done");
    assertEquals(
        Optional.of(
            Bytes.ofHex("c7ce319b956d815863720b4f2cbf89c46eda6f98a0241213a05cbc99153598fa")),
        chain.state.get(Bytes.ofHex("0c")));
  }

  @Test
  void aRequestThatTheLeaderHasTriedAndLeftOutChangesNothing() {
    Chain chain = new Chain(Chain.FOURTH, new Speaker("nowhere", true));
    BlockExecutor<Object> leader = chain.begin(() -> false);
    assertTrue(leader.add(chain.request("later", "later"), _ -> false).isPresent());
    assertEquals(Optional.empty(), leader.add(chain.request("done"), _ -> false));
    assertEquals(
        leader.finish().trie().commitment(),
        chain.block(chain.request("done")).trie().commitment());
  }

  @Test
  void aBlockWithoutOutputsLeavesTheStateAsItIs() {
    Chain chain = new Chain(Chain.FOURTH, Chain.NOTHING);
    chain.inCall(state -> state.emit("said", Bytes.EMPTY));
    assertEquals(chain.state.commitment(), chain.block().trie().commitment());
  }

  @Test
  void aResultThatDoesNotFitItsTypeFailsTheCall() {
    StateMachine<Object> machine =
        new StateMachine<>() {
          @Override
          public Optional<Class<?>> resultType(int version) {
            return Optional.of(Long.class);
          }

          @Override
          public Outcome<Object> execute(Store state, Transaction call, BlockInfo block) {
            return Outcome.done("paid " + state.add("paid", 1));
          }
        };
    Chain fourth = new Chain(Chain.FOURTH, machine);
    String reason = String.valueOf(fourth.run("pay").getFirst().reason());
    assertTrue(reason.contains("the result does not fit Long, which resultType declares"), reason);
    assertEquals(0, fourth.get("paid"));
    assertEquals("paid 1", new Chain(Chain.THIRD, machine).run("pay").getFirst().result());
  }

  @ParameterizedTest
  @CsvSource({"3, '[ACME, ACME2]'", "4, '[ACME, ACME Corp, ACME/UK, ACME2]'"})
  void theGenesisAndBlocksScanInTheOrderOfTheirRules(int rules, String expected) {
    List<String> found = new ArrayList<>();
    Consumer<Store> scan =
        state -> {
          List.of("ACME Corp", "ACME", "ACME/UK", "ACME2")
              .forEach(party -> OWED.put(state, new Owed(party, 1), 1L));
          var rows = OWED.scanFrom(state, new Owed("ACME", 0));
          found.add(rows.map(Map.Entry::getKey).map(Owed::party).toList().toString());
        };
    StateMachine<Object> machine =
        new StateMachine<>() {
          @Override
          public void genesis(Store state) {
            scan.accept(state);
          }

          @Override
          public Outcome<Object> execute(Store state, Transaction call, BlockInfo block) {
            scan.accept(state);
            return Outcome.done(true);
          }
        };
    new Chain(rules == 3 ? Chain.THIRD : Chain.FOURTH, machine).run("scan");
    assertEquals(List.of(expected, expected), found);
  }

  @Test
  void theCodecRoundsTimesAndExplainsMistakes() {
    Runnable test =
        () -> {
          assertEquals(
              "\"2030-01-31T12:00:00.001Z\"", Codec.of(Instant.class).encode(PRECISE).utf8());
          assertEquals(
              "part 1 of a key of owed must be String party, not Long",
              assertThrows(IllegalArgumentException.class, () -> OWED.storePrefix(1L))
                  .getMessage());
          assertEquals("expected JSON without white space at byte 9", withSpace());
        };
    test.run();
    new Chain(Chain.FOURTH, Chain.NOTHING).inCall(_ -> test.run());
  }

  @Test
  void underEarlierRulesTheCodecFailsAsItDid() {
    new Chain(Chain.THIRD, Chain.NOTHING)
        .inCall(_ -> {
          assertThrows(
              IllegalArgumentException.class, () -> Codec.of(Instant.class).encode(PRECISE));
          assertThrows(ClassCastException.class, () -> OWED.storePrefix(1L));
          assertTrue(withSpace().startsWith("expected printable ASCII"));
        });
  }

  private record Tagged(Optional<UUID> id) {}

  private sealed interface Note {
    record Plain() implements Note {}

    @Since(2)
    record Dated(LocalDate day) implements Note {}
  }

  @Test
  void underEarlierRulesAnEventOfANewerTypeFailsAsItDid() {
    Tagged tagged = new Tagged(Optional.empty());
    new Chain(Chain.FOURTH, Chain.NOTHING).inCall(state -> Events.emit(state, tagged));
    new Chain(Chain.THIRD, Chain.NOTHING)
        .inCall(state -> {
          assertThrows(UnsupportedOperationException.class, () -> Events.emit(state, tagged));
          Codec<Note> notes = Codec.of(Note.class);
          assertEquals(new Note.Plain(), notes.decode(notes.encode(new Note.Plain())));
          Table<Long, Tagged> table = Table.of("tagged", Long.class, Tagged.class);
          assertThrows(UnsupportedOperationException.class, () -> table.put(state, 1L, tagged));
          assertThrows(UnsupportedOperationException.class, () -> table.get(state, 1L));
          assertThrows(UnsupportedOperationException.class, () -> table.scan(state));
        });
  }

  private static String withSpace() {
    Bytes json = Bytes.ofUtf8("{\"party\": \"a\",\"number\":\"1\"}");
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, () -> OWED.keys().decode(json)).getMessage());
  }
}

package io.hotshot4j.runtimesim.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.runtimesim.app.ApplicationSimulation.Result;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.TypedMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StateMachineSimulationTest {
  private static final int SEEDS = Integer.getInteger("rtsim.applications", 1);

  private static final class Votes implements StateMachine<Long> {
    @Override
    public Outcome<Long> execute(Store state, Transaction vote, BlockInfo block) {
      return Outcome.done(state.add(vote.bytes().utf8(), 1));
    }
  }

  private static final class CountsInAField implements StateMachine<Long> {
    private long count;

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done(++count);
    }
  }

  private record Reply(byte[] bytes, Object identity, Optional<Long> number) {}

  @Test
  @Tag("slow")
  void aCounterPasses() {
    // snippet:machine
    List<Result> results =
        ApplicationSimulation.ofStateMachine(Votes::new)
            .transactions(number -> Transaction.ofUtf8(number % 3 == 0 ? "no" : "yes"))
            .seeds(1, 2)
            .run();
    // end:machine
    results.forEach(
        each -> assertTrue(each.restores() > 0 && each.transactions() > 2, each::toString));
  }

  @Test
  @Tag("slow")
  void everyOutcomePassesAndADownloadIsInterrupted() {
    StateMachine<Reply> machine =
        (state, transaction, block) -> {
          long count = state.add("count", 1);
          state.putLong("time", block.time().toEpochMilli());
          return switch (Math.floorMod(transaction.hash().prefix() + block.height().value(), 5)) {
            case 0 -> Outcome.later();
            case 1 -> Outcome.never("no");
            case 2 -> throw new IOException("no");
            default -> Outcome.done(new Reply(new byte[1], new Object(), Optional.of(count)));
          };
        };
    List<String> log = new ArrayList<>();
    List<Result> results =
        ApplicationSimulation.ofStateMachine(machine).seeds(3, SEEDS).log(log::add).run();
    assertTrue(log.stream().anyMatch(line -> line.endsWith("is downloading a snapshot")));
    assertEquals(
        results.subList(0, 1), ApplicationSimulation.ofStateMachine(machine).seed(3).run());
  }

  @Test
  @Tag("slow")
  void workIsLimitedAsInANewNetwork() {
    assertBreaks(
        Rule.PROGRESS,
        "",
        ApplicationSimulation.ofStateMachine((state, _, _) -> {
          state.charge(WorkLimits.DEFAULT.perCall());
          return Outcome.done(0L);
        }));
  }

  @Test
  void stateInAFieldIsFound() {
    assertBreaks(
        Rule.DETERMINISM,
        "then returned Done[",
        ApplicationSimulation.ofStateMachine(CountsInAField::new));
    assertBreaks(
        Rule.DETERMINISM,
        "then returned Done[",
        ApplicationSimulation.ofStateMachine(new CountsInAField()));
  }

  @Test
  void aRandomWriteIsFound() {
    Dice dice = Dice.of(1);
    assertBreaks(
        Rule.DETERMINISM,
        "the block with state",
        ApplicationSimulation.ofStateMachine((state, _, _) -> {
          state.putLong("id", dice.number());
          return Outcome.done("ok");
        }));
  }

  @Test
  void aRandomPartOfAResultIsFound() {
    Dice dice = Dice.of(1);
    assertBreaks(
        Rule.DETERMINISM,
        "Reply[00, text, [",
        ApplicationSimulation.ofStateMachine(
            (_, _, _) -> Outcome.done(new Reply(new byte[1], "text", Optional.of(dice.number())))));
  }

  @Test
  void aRandomGenesisIsFound() {
    Dice dice = Dice.of(1);
    class Salted implements StateMachine<Long> {
      @Override
      public void genesis(Store state) {
        state.putLong("salt", dice.number());
      }

      @Override
      public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
        return Outcome.done(0L);
      }
    }
    assertBreaks(
        Rule.DETERMINISM, "at height 0", ApplicationSimulation.ofStateMachine(Salted::new));
  }

  @Test
  @Tag("slow")
  void aRunWithoutAValidTransactionFails() {
    assertBreaks(
        Rule.PROGRESS,
        "NumberFormatException",
        ApplicationSimulation.ofStateMachine(
            (_, transaction, _) -> Outcome.done(Long.parseLong(transaction.bytes().utf8()))));
  }

  @Test
  void aFailureOfTheJvmIsFound() {
    assertBreaks(
        Rule.NO_FAILURE,
        "StackOverflowError",
        ApplicationSimulation.ofStateMachine((_, _, _) -> {
          throw new StackOverflowError();
        }));
  }

  @Test
  void aHookThatThrowsIsFound() {
    class Expiring implements StateMachine<Long> {
      @Override
      public void beginBlock(Store state, BlockInfo block) throws IOException {
        throw new IOException("a bad row");
      }

      @Override
      public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
        return Outcome.done(0L);
      }
    }
    assertBreaks(
        Rule.NO_FAILURE,
        "beginBlock has failed at height 1: java.io.IOException: a bad row",
        ApplicationSimulation.ofStateMachine(Expiring::new));
  }

  @Test
  @Tag("slow")
  void theMachineSeesTheClientOfEachTransaction() {
    PublicKey admin = LocalCluster.wallet("admin").publicKey();
    PublicKey account = new PublicKey(Bytes.wrap(new byte[20]));
    Set<PublicKey> seen = new HashSet<>();
    StateMachine<Long> machine =
        (_, call, block) -> {
          assertEquals(call.utf8().equals("mint") ? admin : account, block.client());
          seen.add(block.client());
          return Outcome.done(0L);
        };
    // snippet:clients
    ApplicationSimulation.ofStateMachine(machine)
        .transactions(number -> Transaction.ofUtf8(number % 5 == 0 ? "mint" : "pay"))
        .clients(number -> number % 5 == 0 ? admin : account)
        .seed(1)
        .run();
    // end:clients
    assertEquals(Set.of(admin, account), seen);
  }

  // snippet:supplier
  static class Voting implements Supplier<ApplicationSimulation<?>> {
    @Override
    public ApplicationSimulation<?> get() {
      return ApplicationSimulation.ofStateMachine(Votes::new);
    }
  }

  // end:supplier
  static class FirstOfAMap implements Supplier<ApplicationSimulation<?>> {
    @Override
    public ApplicationSimulation<?> get() {
      return ApplicationSimulation.ofStateMachine((state, _, _) ->
          Outcome.done(state.add(Map.of("a", 1, "b", 2).keySet().iterator().next(), 1)));
    }
  }

  static class UpperCase implements Supplier<ApplicationSimulation<?>> {
    @Override
    public ApplicationSimulation<?> get() {
      return ApplicationSimulation.ofStateMachine(
          (_, _, _) -> Outcome.done("title".toUpperCase(Locale.getDefault())));
    }
  }

  @Test
  @Tag("slow")
  void aDeterministicMachinePassesInFreshJvms() {
    ApplicationSimulation.runInFreshJvms(Voting.class);
  }

  @Test
  @Tag("slow")
  void freshJvmsFindTheOrderOfAMapAndTheLocale() {
    String map =
        assertThrows(
                AssertionError.class, () -> ApplicationSimulation.runInFreshJvms(FirstOfAMap.class))
            .toString();
    assertTrue(map.contains("different results") && map.contains("has the state"), map);
    String locale =
        assertThrows(
                AssertionError.class, () -> ApplicationSimulation.runInFreshJvms(UpperCase.class))
            .toString();
    assertTrue(locale.contains("tr-TR") && locale.contains("[TITLE]"), locale);
  }

  @Test
  void settingsForApplicationsAreRefused() {
    ApplicationSimulation<?> simulation = ApplicationSimulation.ofStateMachine(Votes::new);
    assertThrows(IllegalStateException.class, () -> simulation.initialState(Hash.ZERO));
    assertThrows(IllegalStateException.class, () -> simulation.state(Object::toString));
    assertThrows(IllegalStateException.class, () -> simulation.restarted(same -> same));
  }

  static void assertBreaks(Rule rule, String detail, ApplicationSimulation<?> simulation) {
    String report =
        String.valueOf(assertThrows(AssertionError.class, simulation::run).getMessage());
    String start =
        Pattern.quote(rule.toString()) + " was violated on node \\d at height \\d+, seed \\d:";
    assertTrue(report.matches("(?s)" + start + ".*") && report.contains(detail), report);
  }

  private record Handling(LongUnaryOperator amount) implements StateMachine<Long> {
    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done(state.add("calls", 1));
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      state.add("sum", amount.applyAsLong(message.index()));
    }
  }

  private static void assertReported(StateMachine<?> machine, String expected) {
    var simulation =
        ApplicationSimulation.ofStateMachine(machine)
            .l1Messages(
                index -> new L1Message(index, Bytes.wrap(new byte[20]), 0, 0, Bytes.ofLong(index)));
    String report = assertThrows(AssertionError.class, simulation::run).toString();
    assertTrue(report.contains(expected), report);
  }

  @Test
  @Tag("slow")
  void aHandlerOfMessagesMustExistBeDeterministicAndHaveAnOutcome() {
    long[] count = {0};
    assertReported(new Votes(), "has no onL1Message");
    assertReported(new Handling(_ -> ++count[0]), "Determinism");
    LongUnaryOperator failing =
        _ -> {
          throw new AssertionError("as asked");
        };
    assertReported(new Handling(failing), "AssertionError: as asked for L1 message 0");
  }

  /** Has no handler for messages. A call from L1 returns what the function returns. */
  private record Counting(LongUnaryOperator next) implements TypedMachine<Long, Long> {
    @Override
    public Class<Long> callType() {
      return Long.class;
    }

    @Override
    public Outcome<Long> execute(Store state, Long call, Account caller, BlockInfo block) {
      return Outcome.done(block.l1Message().isPresent() ? next.applyAsLong(call) : call);
    }
  }

  @Test
  @Tag("slow")
  void aTypedMachineRunsCallsFromL1AndTheirOutcomesAreCompared() {
    Bytes call = Codec.of(Long.class).encode(7L);
    Consumer<LongUnaryOperator> simulate =
        next ->
            ApplicationSimulation.ofStateMachine(new Counting(next))
                .l1Messages(index -> new L1Message(index, Bytes.ofHex("5a".repeat(20)), 0, 0, call))
                .transactions(_ -> Transaction.of(call))
                .seed(1)
                .run();
    simulate.accept(number -> number);
    long[] count = {0};
    String report =
        assertThrows(AssertionError.class, () -> simulate.accept(_ -> ++count[0])).toString();
    assertTrue(report.contains("Determinism"), report);
  }

  @Test
  @Tag("slow")
  void missedLeadersAreTheSameAfterRestartsAndSnapshots() {
    Set<Integer> named = new HashSet<>();
    StateMachine<Long> penalties =
        new StateMachine<>() {
          @Override
          public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
            return Outcome.done(0L);
          }

          @Override
          public void beginBlock(Store state, BlockInfo block) {
            block
                .missedLeaders()
                .forEach(leader -> {
                  named.add(leader.index());
                  state.add("missed/" + leader.index(), 1);
                });
          }
        };
    var results =
        ApplicationSimulation.ofStateMachine(penalties)
            .seeds(1, Integer.getInteger("seeds", 3))
            .run();

    assertTrue(results.stream().anyMatch(result -> result.restores() > 0));
    assertEquals(4, named.size());
  }
}

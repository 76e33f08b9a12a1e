package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Positive;
import io.hotshot4j.state.typed.Since;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaChangeCheckTest {
  @TempDir private Path home;
  private String table = "rows";

  private sealed interface First {
    record Pay(long amount) implements First {}
  }

  private sealed interface Marked {
    record Pay(long amount) implements Marked {}

    @Since(2)
    record Burn() implements Marked {}
  }

  private sealed interface Unmarked {
    record Pay(long amount) implements Unmarked {}

    record Burn() implements Unmarked {}
  }

  private sealed interface Narrowed {
    record Pay(@Positive long amount) implements Narrowed {}
  }

  private record Row(long amount, String memo) {}

  private record Swapped(String memo, long amount) {}

  private record Longer(long amount, String memo, Optional<Instant> until) {}

  private record Machine<C>(Class<C> callType, int machineVersion)
      implements TypedMachine<C, Long> {
    @Override
    public Outcome<Long> execute(Store state, C call, Account caller, BlockInfo block) {
      return Outcome.done(1L);
    }
  }

  private void start(Class<?> calls, int version, Class<?> row) {
    // The second member never starts, so version 1 stays in force.
    Committee members =
        Committee.ofEqualStake(
            List.of(NodeHome.of(home).key().publicKey(), Ed25519.insecureKeyPair(1).publicKey()));
    ReplicatedState.builder(new Machine<>(calls, version), Backend.memory())
        .home(home)
        .genesis(Driver.withNewestRules(Genesis.of(members)))
        .tables(List.of(Table.of(table, String.class, row)))
        .transport(self -> MemoryNetwork.create().endpoint(self.id()))
        .start()
        .close();
  }

  private void assertRefused(String reason, Class<?> calls, int version, Class<?> row) {
    String message =
        assertThrows(HotShotException.class, () -> start(calls, version, row)).toString();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void aChangeIsNamedAndTheOldCodeStillStarts() {
    start(First.class, 1, Row.class);

    assertRefused("Unmarked.Burn is new", Unmarked.class, 2, Row.class);
    assertRefused("Narrowed.Pay.amount was integer", Narrowed.class, 2, Row.class);
    assertRefused("Longer.until is new", First.class, 2, Longer.class);
    assertRefused("had [amount, memo], and now has [memo, amount]", First.class, 1, Swapped.class);
    start(First.class, 1, Row.class);
    table = "renamed";
    assertRefused("replace the keys of the table rows", First.class, 1, Row.class);
    start(First.class, 2, Longer.class);
  }

  @Test
  void theKeysOfAMapAndTheSignOfADecimalCannotChange() {
    record Prices(Map<UUID, Long> all, BigDecimal sum) {}
    record ByDay(Map<LocalDate, Long> all, BigDecimal sum) {}
    record Texts(Map<UUID, String> all, BigDecimal sum) {}
    record Above(Map<UUID, Long> all, @Positive BigDecimal sum) {}
    start(First.class, 1, Prices.class);
    assertRefused("ByDay.all.key was uuid, and is now date", First.class, 2, ByDay.class);
    assertRefused("Texts.all was integer", First.class, 2, Texts.class);
    assertRefused("Above.sum was decimal, positive false", First.class, 2, Above.class);
  }

  @Test
  void aMarkedCallCanBeAddedAndTakenBackWithItsVersion() throws IOException {
    start(First.class, 1, Row.class);
    start(Marked.class, 2, Row.class);
    assertRefused("had [Burn, Pay]", First.class, 2, Row.class);
    start(First.class, 1, Row.class);

    Files.writeString(home.resolve("machine-schema.json"), "{");
    assertRefused("delete it", First.class, 1, Row.class);
  }

  /** Declares its results from a version on. */
  private record Declaring(int machineVersion, int since) implements StateMachine<Long> {
    @Override
    public Optional<Class<? extends Long>> resultType(int version) {
      return version >= since ? Optional.of(Long.class) : Optional.empty();
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      return Outcome.done(1L);
    }
  }

  @Test
  void underRules4OnlyANewVersionMayBeginOrEndTheDeclarationOfResults() {
    update(new Declaring(1, 9), true);
    assertThrows(HotShotException.class, () -> update(new Declaring(1, 1), true));
    Driver.mentions(
        assertThrows(HotShotException.class, () -> update(new Declaring(2, 1), true)),
        "resultType(1) declares a type");
    update(new Declaring(2, 2), true);
    Driver.mentions(
        assertThrows(HotShotException.class, () -> update(new Declaring(2, 9), true)),
        "resultType(2) is empty");
    update(new Declaring(2, 1), false);
  }

  /** Runs calls from L1 from a version on. */
  private record OptingIn(int machineVersion, int since) implements TypedMachine<First, Long> {
    @Override
    public Class<First> callType() {
      return First.class;
    }

    @Override
    public boolean runsL1Calls(int version, boolean byDefault) {
      return version >= since;
    }

    @Override
    public Outcome<Long> execute(Store state, First call, Account caller, BlockInfo block) {
      return Outcome.done(1L);
    }
  }

  @Test
  void underRules4OnlyANewVersionMayBeginOrEndCallsFromL1() {
    update(new Machine<>(First.class, 1), true);
    Driver.mentions(
        assertThrows(HotShotException.class, () -> update(new OptingIn(2, 1), true)),
        "Version 1 of the machine runs calls from L1");
    update(new OptingIn(2, 2), true);
    Driver.mentions(
        assertThrows(HotShotException.class, () -> update(new Machine<>(First.class, 2), true)),
        "Version 2 of the machine does not run");
    update(new OptingIn(2, 1), false);
  }

  /** Checks a machine on a network that has begun before state rules version 4. */
  private void update(StateMachine<?> machine, boolean hasFourthRules) {
    new SchemaChangeCheck(machine, List.of(), Driver.GENESIS)
        .update(home.resolve("types"), true, hasFourthRules);
  }
}

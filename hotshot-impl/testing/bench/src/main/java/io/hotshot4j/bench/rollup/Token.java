package io.hotshot4j.bench.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.server.RollupProgram;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.TypedMachine;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A member's program, which also runs on release 8's jars. A transfer takes a check, a fee, two
 * balances and an event.
 *
 * @param addresses a file with all accounts, so that they take none of the heap
 */
record Token(Path addresses) implements TypedMachine<Token.Transfer, Long> {
  static final int ADDRESS_BYTES = 20;
  private static final Counters<Account> CASH = Counters.of("cash", Account.class);
  private static final Counters<String> TOTALS = Counters.of("totals", String.class);

  record Transfer(Account to, long amount) {}

  /** Takes the file of addresses, and then the program's arguments. */
  public static void main(String[] arguments) {
    RollupProgram.of(new Token(Path.of(arguments[0])))
        .expose(CASH, TOTALS)
        .run(Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  @Override
  public Class<Transfer> callType() {
    return Transfer.class;
  }

  @Override
  public void genesis(Store state) {
    try (InputStream all = new BufferedInputStream(Files.newInputStream(addresses))) {
      for (long left = Files.size(addresses); left > 0; left -= ADDRESS_BYTES) {
        CASH.put(state, new Account(Bytes.wrap(all.readNBytes(ADDRESS_BYTES))), 1_000_000_000L);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Admission check(StateView state, Transfer call, Account caller) {
    return CASH.value(state, caller) > call.amount
        ? Admission.accept(1)
        : Admission.refuse("no funds");
  }

  @Override
  public Outcome<Long> execute(Store state, Transfer call, Account caller, BlockInfo block) {
    long left = CASH.take(state, caller, call.amount + 1);
    CASH.add(state, call.to, call.amount);
    TOTALS.add(state, "fees", 1);
    state.emit("sent", call.to.bytes());
    return Outcome.done(left);
  }
}

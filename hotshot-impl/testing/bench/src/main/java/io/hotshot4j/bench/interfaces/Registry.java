package io.hotshot4j.bench.interfaces;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Events;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** A machine with a table of accounts and one of names. */
final class Registry implements TypedMachine<Registry.Call, Long> {
  static final Counters<Account> CASH = Counters.of("cash", Account.class);
  static final Table<String, Account> NAMES = Table.of("names", String.class, Account.class);

  sealed interface Call {}

  /** Adds a row to each table, and emits an event. A tenth of these calls also withdraw. */
  record Open(Account owner, String name, long gwei) implements Call {
    /** With the characters that tables sort differently than the store. */
    private static final List<String> SYLLABLES =
        List.of("an", "ber", "chi", "do", "El", "fu", "7", " ", "-", ".", "/", "é", "市", "😀");

    static Open random(RandomGenerator random) {
      byte[] address = new byte[20];
      random.nextBytes(address);
      String name =
          random
              .ints(random.nextInt(5, 12), 0, SYLLABLES.size())
              .mapToObj(SYLLABLES::get)
              .collect(Collectors.joining());
      return new Open(new Account(Bytes.wrap(address)), name, random.nextLong(1, 1L << 30));
    }
  }

  /** Emits events of 1 KiB. */
  record Announce(int events) implements Call {}

  record Opened(Account owner, long gwei) {}

  @Override
  public Class<Call> callType() {
    return Call.class;
  }

  @Override
  public Outcome<Long> execute(Store state, Call call, Account caller, BlockInfo block) {
    switch (call) {
      case Open(Account owner, String name, long gwei) -> {
        CASH.add(state, owner, gwei);
        NAMES.put(state, name, owner);
        Events.emit(state, new Opened(owner, gwei));
        if (gwei % 10 == 0) {
          state.withdraw(owner.bytes(), 1);
        }
      }
      case Announce(int events) -> {
        for (int i = 0; i < events; i++) {
          state.emit("notice", Bytes.wrap(new byte[1024]));
        }
      }
    }
    return Outcome.done(0L);
  }

  /** Accepts the deposit from which the withdrawals are paid. */
  @Override
  public void onL1Message(Store state, L1Message message, BlockInfo block) {}
}

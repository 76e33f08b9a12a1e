package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Positive;
import io.hotshot4j.state.typed.Since;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The home of a typed rollup's member that release 6 has written with test key 0, under state rules
 * version 3. The member was killed, so its SQLite database is behind its log, and is still in the
 * write-ahead log. The home has the machine's schema.
 */
@Tag("slow")
@Timeout(60)
class ReleasedTypedHomeTest {
  private static final BlockHeight HEIGHT = new BlockHeight(63);
  private static final Hash CONTENT =
      Hash.parse("0xc5427006736a99501800ff17cfe2a880dec6a2c3111f914f0dc8331489d97909");
  private static final Account ALICE = Account.parse("0x70997970c51812dc3a010c7d01b50e0d17dc79c8");
  private static final Counters<Account> CASH = Counters.of("cash", Account.class);
  private static final Table<Place, Entry> BOOK = Table.of("book", Place.class, Entry.class);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theDatabaseAndAReplayGiveTheSameState(boolean replays, @TempDir Path home)
      throws IOException {
    ReleasedHomesTest.unpack("/home-9797db719.zip", home);
    String url = "jdbc:sqlite:" + home.resolve("machine-state.db") + "?journal_mode=WAL";
    StateBackend backend = replays ? Backend.memory() : Backend.jdbc(url);
    Members members = Members.create();
    members.keepAddresses(() -> true);
    try (ReplicatedState<String> node =
        ReplicatedState.builder(new Book(), backend)
            .home(home)
            .with(members)
            .crypto(Ed25519.suite(Ed25519.insecureKeyPair(0)))
            .transport(local -> MemoryNetwork.create().endpoint(local.id()))
            .start()) {
      assertEquals(
          CONTENT, node.read(Consistency.at(HEIGHT), ReleasedTypedHomeTest::content).join());
      assertEquals(3, node.summary().rules());
    }
  }

  /** Hashes every key and value, the table once more through its codecs, and the withdrawals. */
  private static Hash content(StateView state) {
    var writer = new CanonicalWriter(1 << 16);
    state.scan("").forEach(entry -> writer.bytes(entry.getKey()).bytes(entry.getValue()));
    BOOK.scan(state)
        .forEach(entry ->
            writer
                .bytes(BOOK.keys().encode(entry.getKey()))
                .bytes(BOOK.values().encode(entry.getValue())));
    state.withdrawals(ALICE.bytes(), 0).forEach(withdrawal -> writer.bytes(withdrawal.encoded()));
    return writer.sha256();
  }

  enum Color {
    RED,
    BLUE
  }

  record Place(Color color, long rank, String name) {}

  record Entry(Account author, boolean open, Bytes data, List<Integer> numbers) {}

  sealed interface Call {}

  record Send(Account to, @Positive long gwei) implements Call {}

  record Withdraw(Account to, @Positive long gwei) implements Call {}

  record Write(Place place, boolean open, Bytes data, List<Integer> numbers) implements Call {}

  @Since(2)
  record Erase(Place place) implements Call {}

  /** The machine that wrote the home. It must not change. */
  private static final class Book implements TypedMachine<Call, String> {
    @Override
    public Class<Call> callType() {
      return Call.class;
    }

    @Override
    public WorkLimits workLimits(int version) {
      return WorkLimits.of(20_000, 200_000).withPerMessage(5_000);
    }

    @Override
    public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
      CASH.add(state, Account.recipientOf(state, deposit), deposit.gwei());
      if (deposit.gwei() == 700) {
        state.charge(6_000); // Within the limit of a call, but not of a message.
      }
    }

    @Override
    public Admission check(StateView state, Call call, Account caller) {
      return CASH.value(state, caller) > 0 ? Admission.accept(1) : Admission.refuse("no cash");
    }

    @Override
    public Outcome<String> execute(Store state, Call call, Account caller, BlockInfo block) {
      CASH.take(state, caller, 1);
      state.add("fees", 1);
      state.keep();
      String result = "done";
      if (call instanceof Send send) {
        CASH.move(state, caller, send.to(), send.gwei());
      } else if (call instanceof Write write) {
        var entry = new Entry(caller, write.open(), write.data(), write.numbers());
        BOOK.put(state, write.place(), entry);
      } else if (call instanceof Erase erase) {
        BOOK.delete(state, erase.place());
      } else if (call instanceof Withdraw out) {
        if (CASH.value(state, caller) < out.gwei()) {
          return Outcome.never("too little");
        }
        CASH.take(state, caller, out.gwei());
        result = "withdrawal " + state.withdraw(out.to().bytes(), out.gwei());
      }
      state.emit(call.getClass().getSimpleName(), caller.bytes());
      // A replay must reproduce the caller, the order of keys and the price of each operation.
      var first = BOOK.scan(state).limit(2).map(it -> it.getKey().rank()).toList();
      var last =
          BOOK.scanBackward(state, Color.RED).limit(2).map(it -> it.getKey().name()).toList();
      String facts = block.client() + " " + block.time().toEpochMilli();
      state.put("last", Bytes.ofUtf8(facts + " " + first + last + " " + state.workUsed()));
      return Outcome.done(result);
    }
  }
}

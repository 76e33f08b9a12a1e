package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.metrics.Meters;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A machine for tests. The call "NAME LENGTH" counts the name, and stores and emits so many bytes.
 */
final class Notes implements StateMachine<Long> {
  static final Counters<String> COUNTS = Counters.of("counts", String.class);
  static final Table<String, String> TEXTS = Table.of("texts", String.class, String.class);
  static final MachineTypes TYPES = MachineTypes.NONE.plusTables(List.of(COUNTS, TEXTS));

  @Override
  public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
    String[] words = call.utf8().split(" ", -1);
    if (words.length != 2) {
      return Outcome.never("expected NAME LENGTH");
    }
    if (words[0].equals("after")) {
      return COUNTS.value(state, words[1]) > 0 ? Outcome.done(0L) : Outcome.later();
    }
    int length = Integer.parseInt(words[1]);
    TEXTS.put(state, words[0], "x".repeat(length));
    if (length > 0) {
      state.emit(words[0], Bytes.wrap(new byte[length]));
    }
    return Outcome.done(COUNTS.add(state, words[0], 1));
  }

  static RollupApi.Builder api(ReplicatedState<?> node) {
    return RollupApi.of(node).types(TYPES).heartbeat(Duration.ofMillis(200));
  }

  static ApiSettings settings(Access access) {
    return new ApiSettings(
        "127.0.0.1",
        0,
        TrustedProxies.parse("127.0.0.1"),
        PageOrigins.parse("https://friend.example"),
        access,
        "test");
  }

  /** Starts a network of one member. */
  static ReplicatedState<Long> node(StateBackend backend, long receiptBytes) {
    KeyPair key = Ed25519.generate();
    return ReplicatedState.builder(new Notes(), backend)
        .genesis(
            StateRules.newest(
                Genesis.of(Committee.ofEqualStake(List.of(key.publicKey()))), new Notes()))
        .crypto(Ed25519.suite(key))
        .storage(MemoryStorage.create())
        .transport(self -> MemoryNetwork.create().endpoint(self.id()))
        .retainedReceiptBytes(receiptBytes)
        .start();
  }

  /** Serves from a directory, into which it writes its port, until its standard input ends. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    var node = node(Backend.jdbc("jdbc:sqlite:" + directory.resolve("state.db")), 64 << 20);
    try (node;
        Meters meters = new Meters();
        RollupApi api =
            api(node)
                .heartbeat(Duration.ofSeconds(1))
                .metrics(meters.registry())
                .start(settings(Access.OPEN))) {
      Files.writeString(directory.resolve("port"), Integer.toString(api.port()));
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }
}

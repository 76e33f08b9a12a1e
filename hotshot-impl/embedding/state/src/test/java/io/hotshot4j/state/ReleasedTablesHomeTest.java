package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TableModel;
import io.hotshot4j.state.typed.TableModel.Owed;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The home of a network's only member, which release 8 has written with test key 0 under state
 * rules version 3. Its tables have all types of keys, and its blocks depend on the order of scans
 * and on a failure of the codec.
 */
@Tag("slow")
@Timeout(60)
class ReleasedTablesHomeTest {
  private static final Table<Owed, Long> OWED = Table.of("t-owed", Owed.class, Long.class);
  private static final BlockHeight HEIGHT = new BlockHeight(15);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsAreOrderedAtOnceAndBlocksAfterTheSwitch(boolean replays, @TempDir Path home)
      throws IOException {
    ReleasedHomesTest.unpack("/home-8730aa765.zip", home);
    StateBackend backend =
        replays ? Backend.memory() : Backend.jdbc("jdbc:sqlite:" + home.resolve("state.db"));
    try (ReplicatedState<String> node = start(home, backend)) {
      List<Owed> sorted =
          node.read(Consistency.atLeast(HEIGHT), ReleasedTablesHomeTest::checkScans).join();
      assertEquals(6, EventDigest.of(node, new BlockHeight(1), HEIGHT).join().events());
      assertNotEquals(sorted.toString(), scan(node));

      ReleasedHomesTest.switchToTheNewestRules(List.of(node));
      assertEquals(sorted.toString(), scan(node));
      node.execute(Transaction.ofUtf8("time")).join();
      assertEquals(sorted, node.read(Consistency.LOCAL, ReleasedTablesHomeTest::checkScans).join());
    }
    StateReplay.of(home, new Tables()).run(Backend.memory());
  }

  private static ReplicatedState<String> start(Path home, StateBackend backend) {
    return ReplicatedState.builder(new Tables(), backend)
        .home(home)
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(0)))
        .transport(local -> MemoryNetwork.create().endpoint(local.id()))
        .start();
  }

  private static String scan(ReplicatedState<String> node) {
    return node.execute(Transaction.ofUtf8("scan")).join().result();
  }

  /** Checks all tables against sorted maps, and returns the sorted keys of one. */
  private static List<Owed> checkScans(StateView state) {
    Random random = new Random(8);
    for (TableModel<?> model : TableModel.all()) {
      model.load(state);
      assertTrue(model.rows.size() > 30);
      for (int i = 0; i < 30; i++) {
        model.checkScans(state, random);
      }
    }
    TableModel<Owed> owed = TableModel.owed();
    owed.load(state);
    return List.copyOf(owed.rows.keySet());
  }

  /** The machine that wrote the home. It must not change. */
  private static final class Tables implements StateMachine<String> {
    @Override
    public Outcome<String> execute(Store state, Transaction call, BlockInfo block) {
      String[] words = call.utf8().split(" ");
      state.emit(words[0], Bytes.ofLong(words.length));
      if (words[0].equals("time")) {
        state.put("time", Codec.of(Instant.class).encode(block.time().plusNanos(1)));
      }
      for (int i = 1; i < words.length; i++) {
        state.put(Bytes.ofHex(words[i]), OWED.values().encode((long) i));
      }
      String all = OWED.scan(state).map(Map.Entry::getKey).toList().toString();
      var from = OWED.scanFrom(state, new Owed("a", 0)).limit(3).toList();
      var before = OWED.scanBefore(state, new Owed("a", 0)).limit(3).toList();
      state.put("seen", Bytes.ofUtf8(all + from + before + state.workUsed()));
      return Outcome.done(all);
    }
  }
}

package io.hotshot4j.state;

import static io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion.NEWEST;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four homes that release 3 has written with the test keys 0 to 3. Each has a snapshot, and later
 * blocks with postponed, refused and throwing calls. Only the first has its database.
 */
@Tag("slow")
@Timeout(180)
class ReleasedHomesTest {
  private static final String COMMITMENT =
      "0xb970330dae4f94c2fa171c8c67e58da8a2182e09a41a70ac7c18e565de17cc6d";

  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<ReplicatedState<Long>> nodes = new ArrayList<>();

  @TempDir private Path directory = Path.of(".");

  @AfterEach
  void close() {
    nodes.forEach(ReplicatedState::close);
  }

  @Test
  void theNetworkContinuesAndSwitchesToTheSecondAndTheNewestRules() throws IOException {
    unpack("/homes-1a0ed743.zip", directory);
    for (int i = 0; i < 4; i++) {
      nodes.add(start(i, Backend.jdbc("jdbc:sqlite:" + home(i).resolve("state.db"))));
      assertEquals(COMMITMENT, nodes.get(i).summary().commitment().toString());
    }
    assertEquals(78, pay(0));

    nodes.get(0).approveUpgrade(1);
    nodes.get(1).approveUpgrade(1);
    assertEquals(79, pay(1));
    assertEquals(1, nodes.get(1).summary().rules(), "two of four are no quorum");

    nodes.get(2).approveUpgrade(1);
    long paid = 79;
    do {
      assertEquals(++paid, pay(3));
    } while (nodes.get(3).summary().rules() == 1);
    assertEquals(++paid, pay(3));

    assertEquals(2, nodes.get(3).summary().rules());
    switchToTheNewestRules(nodes);
    assertEquals(++paid, pay(3));

    // An empty backend makes it replay the blocks of all three rules.
    nodes.get(3).close();
    nodes.set(3, start(3, Backend.memory()));
    for (ReplicatedState<Long> node : nodes) {
      assertEquals(paid, node.read(Consistency.LINEARIZABLE, it -> it.getLong("n/wallet")).join());
      assertEquals(NEWEST, node.summary().rules());
    }
  }

  static void switchToTheNewestRules(List<? extends ReplicatedState<?>> members) {
    members.forEach(node -> node.approveRules(NEWEST));
    for (ReplicatedState<?> node : members) {
      while (node.summary().rules() < NEWEST) {
        node.read(Consistency.LINEARIZABLE, StateView::height).join();
      }
    }
  }

  private long pay(int node) {
    return nodes.get(node).execute(Transaction.ofUtf8("pay bank wallet 1")).join().result();
  }

  private Path home(int index) {
    return directory.resolve("node" + index);
  }

  private ReplicatedState<Long> start(int index, StateBackend backend) {
    return ReplicatedState.builder(new Payments(), backend)
        .home(home(index))
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(index)))
        .options(options -> options.withViewTimeout(Duration.ofSeconds(1)))
        .transport(node -> network.endpoint(node.id()))
        .start();
  }

  static void unpack(String resource, Path directory) throws IOException {
    try (var zip = new ZipInputStream(ReleasedHomesTest.class.getResourceAsStream(resource))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
  }

  /** The machine that wrote the homes, as far as the blocks after the snapshot use it. */
  private static final class Payments implements StateMachine<Long> {
    @Override
    public void genesis(Store state) {
      state.putLong("n/bank", 1_000_000);
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      String[] words = call.utf8().split(" ");
      return switch (words[0]) {
        case "pay" -> {
          String place = block.height() + " " + block.time().toEpochMilli();
          state.put(
              "last", Bytes.ofUtf8(place + " " + block.proposer().index() + " " + block.client()));
          long amount = Long.parseLong(words[3]);
          yield state.add("n/" + words[1], -amount) < 0
              ? Outcome.later()
              : Outcome.done(state.add("n/" + words[2], amount));
        }
        case "delete" -> {
          state.delete(words[1]);
          yield Outcome.done(0L);
        }
        case "stake" -> {
          List<Member> members =
              block.committee().members().stream()
                  .map(each -> new Member(each.key(), Long.parseLong(words[1])))
                  .toList();
          yield Outcome.done(state.approveCommittee(Committee.of(members)) ? 1L : 0L);
        }
        default -> Outcome.never("unknown");
      };
    }
  }
}

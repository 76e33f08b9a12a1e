package io.hotshot4j.examples.mesh;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.accounts.Accounts;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four members without a server. */
class MeshNodeTest {
  private static final Map<String, Long> BALANCES = Map.of("alice", 1_000L, "bob", 0L);
  private static final NodeOptions OPTIONS =
      NodeOptions.defaults()
          .withTiming(
              Timing.defaults()
                  .withViewTimeout(Duration.ofMillis(300))
                  .withProposeTimes(Duration.ZERO, Duration.ofMillis(50)));

  private final List<CryptoSuite> suites =
      IntStream.range(0, 4).mapToObj(i -> Ed25519.suite(Ed25519.insecureKeyPair(i))).toList();
  private final Genesis genesis =
      Genesis.of(
              Committee.ofEqualStake(
                  suites.stream().map(suite -> suite.signer().publicKey()).toList()))
          .withInitialState(Accounts.initialState(BALANCES));
  private final Map<Integer, HotShotNode> nodes = new HashMap<>();
  private final Map<Integer, Accounts> accounts = new HashMap<>();
  private int transfers;

  @TempDir private Path directory;

  @AfterEach
  void close() {
    nodes.values().forEach(HotShotNode::close);
  }

  /**
   * S-2, S-6, S-10, S-12, S-14, S-16, S-20, S-22: after the first start, no address is configured.
   */
  @Test
  @Tag("slow")
  void anyNumberOfMembersRestartFromWhatTheyRemember() throws IOException {
    int port = FreePorts.next();
    for (int i = 0; i < 4; i++) {
      Path storage = directory.resolve("member-" + i).resolve("consensus");
      NextStart.of(() -> FileStorage.open(storage)).markNewKey(suites.get(i).signer().publicKey());
      start(i, i == 0 ? port : 0, List.of(new PeerAddress("127.0.0.1", port)));
    }
    await("voting", i -> node(i).readiness().isReady());
    transfer();
    for (int count = 1; count <= 4; count++) {
      IntStream.range(0, count).forEach(i -> node(i).close());
      for (int i = 0; i < count; i++) {
        start(i, 0, List.of());
      }
      transfer();
    }
  }

  private void start(int index, int port, List<PeerAddress> peers) throws IOException {
    Accounts application = new Accounts(BALANCES);
    Path state = directory.resolve("member-" + index);
    accounts.put(index, application);
    nodes.put(
        index,
        new MeshNode(genesis, suites.get(index), port, peers, state).start(application, OPTIONS));
  }

  private HotShotNode node(int index) {
    return Objects.requireNonNull(nodes.get(index));
  }

  private void transfer() {
    var _ = node(0).submit(Transaction.ofUtf8("alice " + ++transfers + " bob 1"));
    await(
        "transfer " + transfers,
        i -> Objects.requireNonNull(accounts.get(i)).balance("bob") == transfers);
  }

  private void await(String what, IntPredicate condition) {
    assertTimeoutPreemptively(
        Duration.ofMinutes(1),
        () -> {
          while (!IntStream.range(0, 4).allMatch(condition) && !Thread.interrupted()) {
            LockSupport.parkNanos(1_000_000);
          }
        },
        () -> what + ": " + nodes.values().stream().map(HotShotNode::status).toList());
  }
}

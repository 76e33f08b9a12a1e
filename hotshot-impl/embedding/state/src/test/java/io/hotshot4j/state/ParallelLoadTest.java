package io.hotshot4j.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members with 1, 2 and 16 worker threads in one network, with real threads. */
@Tag("slow")
class ParallelLoadTest {
  private static final int CALLS = 1_500;
  private static final List<Integer> THREADS = List.of(1, 2, 16);
  private static final Signer WALLET = signer(9);

  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final AtomicInteger verifications = new AtomicInteger();

  private final class Counting implements Verifier {
    @Override
    public boolean verify(PublicKey key, Statement statement, Signature signature) {
      if (key.equals(WALLET.publicKey())) {
        threads.add(Thread.currentThread());
        verifications.incrementAndGet();
      }
      return Ed25519.verifier().verify(key, statement, signature);
    }

    @Override
    public boolean isValidKey(PublicKey key) {
      return Ed25519.verifier().isValidKey(key);
    }
  }

  private static Signer signer(int seed) {
    return Ed25519.signer(Ed25519.insecureKeyPair(seed));
  }

  private long count(String pool, int member) {
    String name = "hotshot-" + pool + "-" + signer(member).publicKey().toPeerId();
    return threads.stream().filter(each -> each.getName().equals(name)).count();
  }

  @Test
  void theyAgreeVerifyEachCallOnceAndLeaveNoThread() throws Exception {
    Genesis genesis =
        Driver.withNewestRules(
            Genesis.of(
                Committee.ofEqualStake(
                    IntStream.range(0, 3).mapToObj(i -> signer(i).publicKey()).toList())));
    StateMachine<Long> machine =
        (state, call, _) -> {
          threads.add(Thread.currentThread());
          state.add(call.utf8(), 1);
          return Outcome.done(state.add("count", 1));
        };
    MemoryNetwork network = MemoryNetwork.create();
    List<ReplicatedState<Long>> nodes = new ArrayList<>();
    try {
      for (int count : THREADS) {
        nodes.add(
            ReplicatedState.builder(machine, Backend.memory())
                .genesis(genesis)
                .crypto(
                    new CryptoSuite(signer(nodes.size()), new Counting(), Ed25519.quorumScheme()))
                .storage(MemoryStorage.create(16 << 20))
                .transport(node -> network.endpoint(node.id()))
                .options(it -> it.withViewTimeout(Duration.ofSeconds(20)))
                .engine(it -> it.workerThreads(count))
                .readAhead(true)
                .start());
      }
      Instant expiry = Instant.now().plusSeconds(600);
      List<Request> requests =
          IntStream.range(0, CALLS)
              .mapToObj(i -> Request.sign(genesis, WALLET, i, expiry, Transaction.ofUtf8("k" + i)))
              .toList();
      CompletableFuture.allOf(
              requests.stream()
                  .map(each -> nodes.get((int) each.sequence() % 3).execute(each))
                  .toArray(CompletableFuture<?>[]::new))
          .get(120, SECONDS);
      for (ReplicatedState<Long> node : nodes) {
        var count = node.read(Consistency.LINEARIZABLE, state -> state.getLong("count"));
        assertEquals(CALLS, count.get(60, SECONDS));
      }
    } finally {
      nodes.forEach(ReplicatedState::close);
    }
    assertEquals(3 * CALLS, verifications.get());
    assertTrue(count("prepare", 0) <= 1 && count("forwards", 0) <= 1);
    assertTrue(count("prepare", 2) + count("forwards", 2) > 2, threads::toString);
    assertEquals(0, count("spare", 0) + count("spare", 1));
    assertTrue(count("spare", 2) > 0);
    threads.forEach(each -> assertFalse(each.isAlive(), each.getName()));
  }
}

package io.hotshot4j.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Wallets at a network of two members and an observer. */
class WalletsTest {
  private static final Signer WALLET = signer(9);

  private final Genesis genesis =
      Driver.withNewestRules(
          Genesis.of(
              Committee.ofEqualStake(List.of(signer(0).publicKey(), signer(1).publicKey()))));
  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<ReplicatedState<Long>> nodes = new ArrayList<>();

  /** The thread of each verification of the wallet's signatures. */
  private final Queue<String> threads = new ConcurrentLinkedQueue<>();

  private record Watched(Verifier real, Queue<String> threads) implements Verifier {
    @Override
    public boolean verify(PublicKey key, Statement statement, Signature signature) {
      if (key.equals(WALLET.publicKey())) {
        threads.add(Thread.currentThread().getName());
      }
      return real.verify(key, statement, signature);
    }

    @Override
    public boolean isValidKey(PublicKey key) {
      return real.isValidKey(key);
    }
  }

  private static Signer signer(int seed) {
    return Ed25519.signer(Ed25519.insecureKeyPair(seed));
  }

  private void start(StateMachine<Long> machine) {
    for (int i = 0; i < 3; i++) {
      Verifier verifier = new Watched(Ed25519.verifier(), threads);
      nodes.add(
          ReplicatedState.builder(machine, Backend.memory())
              .genesis(genesis)
              .crypto(new CryptoSuite(signer(i), verifier, Ed25519.quorumScheme()))
              .storage(MemoryStorage.create(16 << 20))
              .transport(node -> network.endpoint(node.id()))
              .options(it -> it.withViewTimeout(Duration.ofMinutes(10)))
              .start());
    }
  }

  @AfterEach
  void close() {
    nodes.forEach(ReplicatedState::close);
  }

  private Request sign(long sequence) {
    Instant expiry = Instant.now().plusSeconds(600);
    return Request.sign(genesis, WALLET, sequence, expiry, Transaction.ofUtf8("call"));
  }

  @Test
  void eachNodeVerifiesEachSignatureOnceAndOnAThreadForThat() throws Exception {
    start((state, _, _) -> Outcome.done(state.add("count", 1)));
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (Request each : IntStream.range(0, 60).mapToObj(this::sign).toList()) {
      answers.add(nodes.get(0).execute(each));
      answers.add(nodes.get((int) each.sequence() % 2).execute(each));
    }
    CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)).get(60, SECONDS);
    for (ReplicatedState<Long> node : nodes) {
      var count = node.read(Consistency.LINEARIZABLE, state -> state.getLong("count"));
      assertEquals(60, count.get(60, SECONDS));
    }
    assertEquals(3 * 60, threads.size());
    threads.forEach(name -> assertTrue(name.matches(".*(checks|forwards|prepare).*"), name));
  }

  /** Each block would otherwise take the idle network's 30 s or more. */
  @Test
  @Tag("slow")
  void anObserverHasAPostponedCallTriedAgain() throws Exception {
    start((state, transaction, block) ->
        transaction.utf8().equals("start")
            ? Outcome.done(state.add("due", block.time().toEpochMilli() + 1_500))
            : block.time().toEpochMilli() < state.getLong("due")
                ? Outcome.later()
                : Outcome.done(1L));
    nodes.get(2).execute(Transaction.ofUtf8("start")).get(60, SECONDS);
    assertEquals(1, nodes.get(2).execute(sign(0)).get(25, SECONDS).result());
  }
}

package io.hotshot4j.bench;

import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Compares the CPU time of a wallet-signed call with that of verifying its signature. */
final class WalletCost implements AutoCloseable {
  private static final int NODES = 4;
  private static final int SIGNATURE_BYTES = 64;

  private static final StateMachine<Long> COUNTER =
      (state, transaction, block) -> Outcome.done(state.add("count", 1));

  private final Genesis genesis = StateRules.second(Connection.genesis(NODES, Availability.ALL));
  private final List<ReplicatedState<Long>> nodes = new ArrayList<>();
  private final Verifier verifier = Ed25519.verifier().forClients();
  private final List<Signer> wallets;
  private final List<Double> rates = new ArrayList<>();
  private final List<Double> callMicros = new ArrayList<>();
  private final List<Double> bareMicros = new ArrayList<>();
  private final List<Double> ratios = new ArrayList<>();
  private long sent;

  /** A few rounds' time, so that later rounds also pay for pruning the requests of earlier ones. */
  private long lifetimeNanos = 600_000_000_000L;

  /** Starts a network for this many wallets, or for a new key in each request if that is 0. */
  WalletCost(int walletCount) throws IOException {
    wallets = IntStream.range(0, walletCount).mapToObj(WalletCost::wallet).toList();
    MemoryNetwork network = MemoryNetwork.create();
    for (int i = 0; i < NODES; i++) {
      nodes.add(
          ReplicatedState.builder(COUNTER, Backend.memory())
              .genesis(genesis)
              .crypto(Ed25519.suite(Ed25519.insecureKeyPair(i)))
              .storage(ReplicaUnderTest.storage(Optional.empty()))
              .transport(local -> network.endpoint(local.id()))
              .options(defaults -> ReplicaUnderTest.OPTIONS.withStartMode(StartMode.FOUNDING))
              .start());
    }
  }

  private static Signer wallet(int index) {
    return Ed25519.signer(Ed25519.insecureKeyPair(NODES + index));
  }

  private Request sign(long number) {
    Signer signer =
        wallets.isEmpty() ? wallet((int) number) : wallets.get((int) (number % wallets.size()));
    Instant expiry = Instant.now().plusNanos(lifetimeNanos);
    return Request.sign(genesis, signer, number, expiry, Transaction.of(Bytes.ofLong(number)));
  }

  /** Signs requests, executes them, and then verifies the same ones without a node. */
  void round(int count, int window, boolean isMeasured) throws InterruptedException {
    List<Request> requests =
        LongStream.range(sent, sent + count).parallel().mapToObj(this::sign).toList();
    sent += count;
    long began = System.nanoTime();
    long before = cpuNanos();
    execute(requests, window);
    long between = cpuNanos();
    long nanos = System.nanoTime() - began;
    lifetimeNanos = 5_000_000_000L + 2 * nanos;
    // On all cores, like the nodes, because hardware threads slow each other down.
    if (!requests.parallelStream().allMatch(this::isSigned)) {
      throw new IllegalStateException("a request has a wrong signature");
    }
    double bare = (cpuNanos() - between) / 1e3 / count;
    double call = (between - before) / 1e3 / count / NODES;
    Measurement.progress(
        "wallets: %.0f us per call and node, %.0f us per verification".formatted(call, bare));
    if (isMeasured) {
      rates.add(count * 1e9 / nanos);
      callMicros.add(call);
      bareMicros.add(bare);
      ratios.add(call / bare);
    }
  }

  private void execute(List<Request> requests, int window) throws InterruptedException {
    Semaphore free = new Semaphore(window);
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (Request request : requests) {
      free.acquire();
      var answer = nodes.get(answers.size() % NODES).execute(request);
      answers.add(answer.whenComplete((applied, failure) -> free.release()));
    }
    answers.forEach(CompletableFuture::join);
    for (ReplicatedState<Long> node : nodes) {
      long count = node.read(Consistency.LINEARIZABLE, state -> state.getLong("count")).join();
      if (count != sent) {
        throw new IllegalStateException("the counter is " + count + " after " + sent + " calls");
      }
    }
  }

  /** A request ends with the length of its signature, and the signature. */
  private boolean isSigned(Request request) {
    Bytes bytes = request.encoded();
    int at = bytes.length() - SIGNATURE_BYTES;
    Statement statement =
        Statement.request(genesis.domain(), Sha256.hash(bytes.slice(0, at - Integer.BYTES)));
    return verifier.verify(
        request.client(), statement, new Signature(bytes.slice(at, SIGNATURE_BYTES)));
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  void addRow(MarkdownTable table) {
    table
        .row()
        .cell(
            "Wallets",
            wallets.isEmpty() ? "new keys" : String.format(Locale.ROOT, "%,d", wallets.size()))
        .cell("Calls/s", MarkdownTable.spread(rates))
        .cell("CPU µs per call and node", MarkdownTable.spread(callMicros))
        .cell("CPU µs per verification", MarkdownTable.spread(bareMicros))
        .cell("Ratio", MarkdownTable.spread(ratios));
  }

  @Override
  public void close() {
    nodes.forEach(ReplicatedState::close);
  }
}

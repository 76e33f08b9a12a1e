package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.runtimesim.internal.l1.ModelProvider;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A user's program, with an {@link L1Wallet} and its journal. It runs one job at a time. */
final class Client {
  /** The time that a transaction takes to the provider, and its answer back. */
  private static final Duration LATENCY = Duration.ofMillis(100);

  final ModelProvider provider;
  final String secret;

  private final World world;
  private final String name;
  private final PaymentOptions options;
  private SimScheduler process;
  private L1Wallet wallet;
  private CompletableFuture<?> running = new CompletableFuture<>();
  private CompletableFuture<Optional<EthereumTransaction>> firstSent = new CompletableFuture<>();

  /** A use of the wallet. */
  interface Job<T> {
    T run(L1Wallet wallet) throws IOException, InterruptedException;
  }

  Client(World world, String name) {
    this.world = world;
    this.name = name;
    int number = world.providers.size();
    provider = world.provider("client" + number);
    secret = world.fund(name);
    options = PaymentOptions.defaults().withJournal(world.hosts.file("journal" + number));
    process = world.time.process(name);
    wallet = connect();
  }

  private L1Wallet connect() {
    return L1Wallet.connect(
        new L1Client(List.of(new Link(process)), process),
        world.bridge.toString(),
        secret,
        options);
  }

  <T> T run(Job<T> job) throws IOException, InterruptedException {
    return finish(start(job));
  }

  <T> CompletableFuture<T> start(Job<T> job) {
    CompletableFuture<T> result = new CompletableFuture<>();
    CompletableFuture<Optional<EthereumTransaction>> sent = new CompletableFuture<>();
    running = result;
    firstSent = sent;
    L1Wallet current = wallet;
    process.start(
        "a payment",
        () -> {
          try {
            result.complete(job.run(current));
          } catch (IOException | InterruptedException e) {
            result.completeExceptionally(e);
          }
          sent.complete(Optional.empty());
        });
    return result;
  }

  /** Waits until the job sends ether, and returns that transaction. Empty if it ends without. */
  Optional<EthereumTransaction> awaitPayment() throws IOException, InterruptedException {
    return finish(firstSent);
  }

  /** Waits for the result of a job. */
  <T> T finish(CompletableFuture<T> job) throws IOException, InterruptedException {
    try {
      return world.time.await(job, World.PATIENCE);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    } catch (TimeoutException _) {
      throw world.timeout("the end of a payment of " + name);
    }
  }

  /** Kills the program, which fails its job. The next one has only the journal. */
  void restart() {
    CompletableFuture<Boolean> gone = new CompletableFuture<>();
    process.kill(() -> gone.complete(true));
    world.time.join(gone);
    running.completeExceptionally(new IOException("the client was killed"));
    process = world.time.process(name);
    wallet = connect();
  }

  /** The way to the provider, on which the program can be killed before or after it has sent. */
  private final class Link implements Rpc {
    private final SimScheduler time;

    Link(SimScheduler time) {
      this.time = time;
    }

    @Override
    public Json call(String method, @Nullable Object... parameters) throws RpcException {
      if (!method.equals("eth_sendRawTransaction")) {
        return provider.call(method, parameters);
      }
      EthereumTransaction sent = decode(Bytes.ofHex(String.valueOf(parameters[0])));
      if (sent.value().signum() > 0) {
        firstSent.complete(Optional.of(sent));
      }
      travel();
      Json answer = provider.call(method, parameters);
      travel();
      return answer;
    }

    private static EthereumTransaction decode(Bytes raw) {
      try {
        return SignedTransaction.decode(raw).transaction();
      } catch (DecodeException e) {
        throw new Violation("transaction", "a client sends a malformed transaction: " + e);
      }
    }

    private void travel() {
      CompletableFuture<Boolean> arrived = new CompletableFuture<>();
      time.after(LATENCY, () -> arrived.complete(true));
      time.joinWithoutLimit(arrived);
    }

    @Override
    public URI server() {
      return provider.server();
    }
  }
}

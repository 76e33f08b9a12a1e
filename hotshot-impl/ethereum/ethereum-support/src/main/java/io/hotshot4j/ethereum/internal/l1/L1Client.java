package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.ProviderUrls;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A JSON-RPC client for L1, shared within one node or command. It retries failed requests and fails
 * over between providers, so it must only get requests that are safe to repeat, such as reads and
 * signed transactions.
 *
 * <p>{@code eth_blockNumber} does not decrease, and {@code latest} includes the receipts that this
 * client has returned, unless the provider lacks those blocks for several seconds. Thread-safe.
 */
public final class L1Client implements Rpc, L1Connection, AutoCloseable {
  /** The shortest polling interval, used for an L1 that finalizes quickly. */
  public static final Duration FASTEST_PACE = Duration.ofSeconds(4);

  /** How long a request is retried at one provider while another has not been tried yet. */
  static final Duration BRIEF_RETRIES = Duration.ofSeconds(3);

  private static final Duration RETRIES = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ANSWER_BYTES = 4 << 20;
  private static final int REREADS = 4;
  private static final Duration SLOWEST_PACE = Duration.ofSeconds(24);

  /**
   * The divisor that turns the age of the finalized block into the polling interval, so that
   * polling adds about 2 % to the time that L1 takes to finalize a block.
   */
  private static final int POLLS_UNTIL_FINAL = 48;

  /** The access settings for L1 providers: no bearer token, and advice for HTTP 401 and 403. */
  public static final JsonRpc.Access ACCESS =
      new JsonRpc.Access(
          Optional.empty(),
          "",
          "; check the URL's API key or password, the account's quota, and that the provider allows"
              + " this host name");

  private record Finality(Endpoint source, long number, long readNanos, Duration pace) {}

  private final ProviderChoice providers;
  private final ProviderLagGuard lagGuard;
  private final Scheduler scheduler;
  private final Runnable closer;
  private final AtomicReference<@Nullable Finality> finality;

  /** The provider that gets the calling thread's requests during {@link #fromOne}, or null. */
  private final ThreadLocal<@Nullable Pinned> pinned;

  /** Creates a client of these providers, which it does not close. */
  public L1Client(List<? extends Rpc> providers, Scheduler scheduler) {
    this(providers, scheduler, () -> {});
  }

  private L1Client(List<? extends Rpc> providers, Scheduler scheduler, Runnable closer) {
    this.providers =
        new ProviderChoice(
            providers.stream().map(rpc -> new Endpoint(rpc, scheduler)).toList(), scheduler);
    this.lagGuard = new ProviderLagGuard(scheduler);
    this.scheduler = scheduler;
    this.closer = closer;
    this.finality = new AtomicReference<>();
    this.pinned = new ThreadLocal<>();
  }

  private L1Client(L1Client owner) {
    this.providers = owner.providers;
    this.lagGuard = owner.lagGuard;
    this.scheduler = owner.scheduler;
    this.closer = () -> {};
    this.finality = owner.finality;
    this.pinned = owner.pinned;
  }

  /** Returns a view of a connection, which shares all its state. Closing the view does nothing. */
  public static L1Client borrow(L1Connection connection) {
    if (connection instanceof L1Client owner) {
      return new L1Client(owner);
    }
    throw new IllegalArgumentException("the connection must come from L1Contracts.connection()");
  }

  /** Validates the URLs now, and returns a function that opens a client of them at each call. */
  public static Supplier<L1Client> opener(List<URI> urls) {
    List<URI> valid = ProviderUrls.of(urls);
    return () -> open(valid);
  }

  /**
   * Returns a client of the providers at these URLs, without sending a request.
   *
   * @throws IllegalArgumentException if {@link ProviderUrls#of} refuses them
   */
  public static L1Client open(List<URI> urls) {
    return open(urls, TIMEOUT);
  }

  /** Like {@link #open(List)}, with this timeout for each attempt instead of 10 seconds. */
  public static L1Client open(List<URI> urls, Duration timeout) {
    List<URI> valid = ProviderUrls.of(urls);
    Http http = new Http("hotshot-l1-http", JsonRpc.MAX_RESPONSE_BYTES);
    return new L1Client(
        valid.stream()
            .map(url ->
                new Bounded(
                    new JsonRpc(http, url, timeout, ACCESS, MAX_ANSWER_BYTES),
                    new JsonRpc(http, url, timeout, ACCESS)))
            .toList(),
        Scheduler.SYSTEM,
        http::close);
  }

  /**
   * Returns whether a call failed because a contract or the transaction pool rejected it, not
   * because of its provider.
   */
  public static boolean isAnswer(String method, RpcException failure) {
    return RpcFailureKind.of(method, failure) == RpcFailureKind.ANSWER;
  }

  /** Returns the scheduler that provides this client's clock and threads. */
  public Scheduler scheduler() {
    return scheduler;
  }

  /** Returns the scheduler of an {@code L1Client}, or the system's for any other provider. */
  static Scheduler timeOf(Rpc provider) {
    return provider instanceof L1Client client ? client.scheduler : Scheduler.SYSTEM;
  }

  /** Returns a separate client for each provider, which retries for 3 s and never fails over. */
  public List<Rpc> providers() {
    return each(BRIEF_RETRIES);
  }

  /**
   * Returns a separate client for each provider, which retries for 30 s and never fails over. It
   * suits a caller that cannot try again later.
   */
  public List<Rpc> patientProviders() {
    return each(RETRIES);
  }

  private List<Rpc> each(Duration retryTime) {
    return providers.all().stream()
        .<Rpc>map(each -> new Pinned(providers, lagGuard, each, retryTime))
        .toList();
  }

  /**
   * Refuses every provider of another L1 than a genesis names, if it names one. Such a provider
   * gets no request but {@code eth_chainId}. This applies to all who share the connection.
   *
   * @return ends the restriction
   */
  public Runnable restrictTo(Genesis genesis) {
    OptionalLong named = GenesisL1.chainId(genesis);
    return named.isPresent() ? providers.restrictTo(named.getAsLong()) : () -> {};
  }

  /**
   * Returns why no provider can be used, if within {@code limit} each has shown that it serves
   * another chain than {@link #restrictTo} allows.
   */
  public Optional<String> objectionToChain(Duration limit) {
    try {
      within(limit, provider -> provider.call("eth_chainId"));
      return Optional.empty();
    } catch (IOException _) {
      return providers.refusalOfAll();
    }
  }

  /** Sends the calling thread's requests to the provider with this index until it fails. */
  public void prefer(int index) {
    providers.prefer(index);
  }

  /**
   * Makes every later {@code eth_call} at {@code latest} run on a block no older than the one that
   * the previous call saw. This costs a second request for each call.
   */
  void readMonotonically() {
    lagGuard.makeMonotonic();
  }

  void endPreference() {
    providers.endPreference();
  }

  /**
   * Returns the number of the finalized block. The answer is cached for one {@link #pace}, and
   * shared by all callers.
   */
  public long finalized() throws IOException {
    Finality known = finality.get();
    return known != null
            && (pinned.get() == null || known.source().equals(inUse()))
            && scheduler.nanoTime() - known.readNanos() < known.pace().toNanos()
        ? known.number()
        : readFinalized();
  }

  /** Like {@link #finalized}, but always asks a provider. */
  public long readFinalized() throws IOException {
    return fromOne(provider -> {
      Finality old = finality.get();
      long began = scheduler.nanoTime();
      L1Header block = L1Header.read(provider, L1Header.FINALIZED);
      // Read again if the number went down: a lagging server reports an earlier block.
      for (int i = 0; i < REREADS && old != null && block.number() < old.number(); i++) {
        block = L1Header.read(provider, L1Header.FINALIZED);
      }
      providers.foundFinalized(inUse(), block.number());
      long age = scheduler.currentTimeMillis() / 1000 - block.timeSeconds();
      long seconds =
          old == null || old.number() != block.number()
              ? 0
              : Math.min(age / POLLS_UNTIL_FINAL, SLOWEST_PACE.toSeconds());
      finality.set(
          new Finality(
              inUse(),
              block.number(),
              began,
              Duration.ofSeconds(Math.max(seconds, FASTEST_PACE.toSeconds()))));
      return block.number();
    });
  }

  /**
   * Returns the polling interval for this L1: 4 to 24 s, growing with its finalized block's age.
   */
  public Duration pace() {
    Finality known = finality.get();
    return known == null ? FASTEST_PACE : known.pace();
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    Pinned provider = pinned.get();
    if (provider != null) {
      return provider.call(method, parameters);
    }
    List<RpcException> failures = new ArrayList<>();
    try {
      return failOver(
          each -> {
            try {
              return each.call(method, parameters);
            } catch (RpcException e) {
              failures.add(e);
              throw e;
            }
          },
          failure -> isAnswer(method, (RpcException) failure));
    } catch (IOException e) {
      throw ((RpcException) e)
          .withArrival(failures.stream().anyMatch(RpcException::mayHaveArrived));
    }
  }

  /**
   * Runs a read against one provider, with failover. During the read, the calling thread's other
   * calls of this client go to the same provider, so that the read's checks cover the provider that
   * its data came from.
   */
  @Override
  public <T> T fromOne(Read<T> read) throws IOException {
    Pinned provider = pinned.get();
    // Do not fail over on evidence that L1 is ahead of this node: a stale provider could hide it.
    return provider != null
        ? read.from(provider)
        : failOver(read, failure -> L1Fault.of(failure).kind() == L1Fault.Kind.NODE_BEHIND);
  }

  /** Runs a read like {@link #fromOne}, but on another thread, and throws after {@code limit}. */
  public <T> T within(Duration limit, Read<T> read) throws IOException {
    FutureTask<T> result = new FutureTask<>(() -> fromOne(read));
    Scheduler.Task task = scheduler.start("hotshot-l1-check", result);
    try {
      return scheduler.await(result, limit);
    } catch (TimeoutException _) {
      throw new RpcException(
          "%s: no response within %d ms".formatted(this, limit.toMillis()),
          RpcException.Kind.TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new RpcException("interrupted while waiting for " + this);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e.getCause() instanceof RuntimeException defect
          ? defect
          : new IllegalStateException(e.getCause());
    } finally {
      task.stop();
    }
  }

  /**
   * Runs a read on each provider in turn, with brief retries, until one succeeds. If none does,
   * tries the rate-limited, lagging and temporarily broken providers again with long retries.
   */
  private <T> T failOver(Read<T> read, Predicate<IOException> isAnswer) throws IOException {
    List<Endpoint> order = providers.inOrder();
    Map<Endpoint, IOException> failures = new LinkedHashMap<>();
    for (Duration retryTime :
        order.size() == 1 ? List.of(RETRIES) : List.of(BRIEF_RETRIES, RETRIES)) {
      for (Endpoint provider : order) {
        if (failures.containsKey(provider) && !needsTime(failures.get(provider))) {
          continue;
        }
        Pinned one = new Pinned(providers, lagGuard, provider, retryTime);
        pinned.set(one);
        try {
          T result = read.from(one);
          failures.values().stream()
              .findFirst()
              .ifPresent(first -> providers.use(provider, FailureText.text(first)));
          return result;
        } catch (IOException e) {
          if (Thread.currentThread().isInterrupted() || isAnswer.test(e)) {
            throw e;
          }
          failures.put(provider, e);
          endPreference();
        } finally {
          pinned.remove();
        }
      }
    }
    throw summary(List.copyOf(failures.values()));
  }

  private static boolean needsTime(IOException failure) {
    return failure instanceof RpcException call
        && Set.of(RpcFailureKind.RATE_LIMITED, RpcFailureKind.LAGGING, RpcFailureKind.BROKEN)
            .contains(RpcFailureKind.of("", call));
  }

  /**
   * Returns the failure to report when all providers have failed. One that follows from a
   * provider's answers, such as a revert, is preferred, because it says more than an outage.
   * Otherwise all messages are joined.
   */
  private static IOException summary(List<IOException> failures) {
    for (IOException failure : failures) {
      if (!(failure instanceof RpcException)
          || (failure instanceof RpcErrorException error
              && (error.isRevert() || error.isMissingState()))) {
        return failure;
      }
    }
    return ((RpcException) failures.getFirst())
        .withMessage(failures.stream().map(FailureText::text).collect(Collectors.joining("; ")));
  }

  private Endpoint inUse() {
    Pinned one = pinned.get();
    return one == null ? providers.first() : one.provider();
  }

  @Override
  public URI server() {
    return inUse().server();
  }

  @Override
  public String toString() {
    return server().toString();
  }

  @Override
  public void close() {
    closer.run();
  }

  /**
   * A provider with two response size limits: {@code large} serves logs and blocks with their
   * transactions, and {@code usual} serves all other requests.
   */
  private record Bounded(Rpc usual, Rpc large) implements Rpc {
    @Override
    public Json call(String method, @Nullable Object... parameters) throws RpcException {
      boolean isWholeBlock =
          method.startsWith("eth_getBlockBy") && Arrays.asList(parameters).contains(true);
      return (isWholeBlock || method.equals("eth_getLogs") ? large : usual)
          .call(method, parameters);
    }

    @Override
    public URI server() {
      return usual.server();
    }
  }

  /**
   * A client for one provider, without failover. Instances for the same provider are equal, so a
   * reader can detect a change of provider.
   */
  private record Pinned(
      ProviderChoice providers, ProviderLagGuard lagGuard, Endpoint provider, Duration retryTime)
      implements Rpc {
    @Override
    public Json call(String method, @Nullable Object... parameters) throws RpcException {
      boolean callsContract = method.equals("eth_call");
      providers.requireChain(provider, retryTime, callsContract);
      Json answer = lagGuard.call(provider, retryTime, method, parameters);
      if (callsContract && answer.plain() instanceof String text && text.length() > "0x".length()) {
        providers.foundContract(provider);
      }
      return answer;
    }

    @Override
    public URI server() {
      return provider.server();
    }

    @Override
    public String toString() {
      return server().toString();
    }
  }
}

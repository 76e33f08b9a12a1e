package io.hotshot4j.l1;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.shared.Ed25519Only;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the messages of an inbox contract on L1, signs them in batches, and collects the other
 * members' signatures, so that a leader can put a batch into a block. It serves one node. Give it
 * to the application as its {@link L1Source}, {@link #wrap} the engine's transport, and {@link
 * #start} it after the engine. Thread-safe.
 *
 * <p>A provider that is down or wrong only keeps this member from signing. It affects neither
 * consensus nor readiness; see {@link #status}. In a network with a data availability (DA)
 * committee, the follower is idle until protocol version 3.
 */
public final class L1Follower implements L1Source {
  private static final Logger LOG = LoggerFactory.getLogger(L1Follower.class);

  /**
   * The topic for batch signatures. Nodes that do not follow L1 do not subscribe to it. A lost
   * frame is sent again in the next poll.
   */
  private static final Topic TOPIC = new Topic("l1-signatures");

  private record Channel(Transport router, Mailbox mailbox) {}

  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(10);

  private static final Duration CHECK_LIMIT = Duration.ofSeconds(10);

  private final EthereumAddress inbox;
  private final Supplier<L1Client> clients;
  private final boolean isPaced;
  private final Duration pollInterval;
  private final Optional<Function<L1Bridge, Optional<String>>> bridge;

  private final boolean needsBridge;
  private volatile Optional<L1Position> decided = Optional.empty();
  private volatile boolean hasDecided;
  private volatile Function<L1Bridge, Optional<String>> restriction = _ -> Optional.empty();
  private volatile @Nullable Channel channel;
  private volatile @Nullable Signing signing;
  private volatile Optional<BatchReader> reading = Optional.empty();

  private L1Follower(Builder builder) {
    this.inbox = builder.inbox;
    this.clients = builder.clients;
    this.isPaced = builder.pollInterval.isEmpty();
    this.pollInterval = builder.pollInterval.orElse(L1Client.FASTEST_PACE);
    this.needsBridge = builder.needsBridge;
    this.bridge =
        builder.bridge.map(own -> found -> restriction.apply(found).or(() -> own.apply(found)));
  }

  /**
   * Returns a builder for a follower of an inbox contract on L1.
   *
   * @param inbox the address of the inbox contract, as {@code 0x} and 40 hexadecimal digits
   * @param provider a JSON-RPC endpoint of L1, which no other member should use, or several with
   *     commas between them
   * @throws IllegalArgumentException if the address or the URL is malformed
   */
  public static Builder builder(String inbox, URI provider) {
    return builder(inbox, Collections.singletonList(provider));
  }

  /** Like {@link #builder(String, URI)}, for a follower that fails over among providers. */
  public static Builder builder(String inbox, List<URI> providers) {
    return new Builder(EthereumAddress.parse("the inbox", inbox), L1Client.opener(providers));
  }

  /** Like {@link #builder(String, URI)}, over a shared connection. */
  public static Builder builder(String inbox, L1Connection l1) {
    return new Builder(EthereumAddress.parse("the inbox", inbox), () -> L1Client.borrow(l1));
  }

  /**
   * Wraps a transport so that it also carries members' signatures on L1 batches, and returns the
   * wrapper to give to the consensus engine. Call it before each start of an engine.
   */
  public Transport wrap(Transport transport) {
    Mailbox mailbox = new Mailbox();
    Transport router = SideChannels.register(transport, TOPIC, BatchSignature.MARK, mailbox::offer);
    channel = new Channel(router, mailbox);
    return router;
  }

  /**
   * Starts the thread that polls L1 and signs batches. Call it after the application has called
   * {@link #onDecided}. If the chain has no L1 batch yet, the first call waits up to 10 seconds for
   * the provider in order to validate the inbox contract, and starts anyway if it gets no answer.
   *
   * @return a handle that stops the thread; close it before the engine
   * @throws IllegalStateException if {@link #wrap} has not been called, or the inbox is not one
   *     that this chain can follow
   */
  public AutoCloseable start(HotShotNode engine, CryptoSuite crypto) {
    return start(engine, crypto, CHECK_LIMIT);
  }

  /**
   * Like {@link #start(HotShotNode, CryptoSuite)}, but waits up to {@code limit} instead of 10
   * seconds for the L1 provider.
   */
  public AutoCloseable start(HotShotNode engine, CryptoSuite crypto, Duration limit) {
    Channel wrapped = channel;
    if (wrapped == null) {
      throw new IllegalStateException("wrap the engine's transport before starting the follower");
    }
    Genesis genesis = engine.epochs().latest().genesis();

    Ed25519Only.require("following L1", genesis, IllegalStateException::new);
    L1Client l1 = clients.get();
    Runnable endRestriction = l1.restrictTo(genesis);
    Provider rpc = new PacedProvider(l1, inbox, isPaced);
    BatchReader reader = new BatchReader(rpc, inbox.bytes(), genesis.hash(), bridge, needsBridge);
    try {
      if (signing == null) {
        checkAtStart(l1, reader, limit);
      }
    } catch (BatchReader.WrongInbox e) {
      endRestriction.run();
      l1.close();
      throw new IllegalStateException(e.getMessage(), e);
    } catch (IOException e) {
      LOG.debug("the inbox will be checked when the provider answers", e);
    }
    Signing run =
        new Signing(
            reader,
            wrapped.mailbox,
            genesis.domain(),
            crypto,
            l1.scheduler(),
            frame -> wrapped.router.broadcast(TOPIC, frame));
    signing = run;
    reading = Optional.of(reader);
    Rounds rounds = new Rounds(engine, run, l1.scheduler());
    RepeatingTaskThread worker =
        new RepeatingTaskThread(l1.scheduler(), "hotshot-l1-follower", rounds, rounds::failed);
    LOG.info("following the inbox {} on L1 through {}", inbox, l1);
    worker.start();
    return () -> {
      worker.close();
      endRestriction.run();
      l1.close();
    };
  }

  private void checkAtStart(L1Client l1, BatchReader reader, Duration limit) throws IOException {
    Optional<L1Position> position = decided;
    if (position.isPresent()) {
      reader.checkAtStart(position); // With a position, the check sends no request.
    } else {
      l1.within(limit, _ -> reader.poll(position, List.of(), false, false));
    }
  }

  @Override
  public Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
    Signing run = signing;
    return run == null ? Optional.empty() : run.entry(parent, committee);
  }

  @Override
  public void onDecided(Optional<L1Position> position) {
    decided = position;
    hasDecided = true;
  }

  /**
   * Returns the address to which users send coins to withdraw them to L1 ({@link L1Bridge#exit}),
   * or no bytes if the inbox contract is not a bridge. The result is empty until the provider has
   * given the same answer twice in a row. Does not block.
   */
  public Optional<Bytes> exit() {
    return reading.flatMap(BatchReader::exit);
  }

  /**
   * Returns the bridge contract's settings; empty if the inbox is not a bridge, or the provider has
   * not yet given the same answer twice in a row. Does not block.
   */
  public Optional<L1Bridge> bridge() {
    return reading.flatMap(BatchReader::bridge);
  }

  /**
   * Fetches the bridge contract's settings from L1, waiting up to 10 seconds; empty if the inbox is
   * not a bridge. The follower need not have started.
   */
  public Optional<L1Bridge> readBridge() throws IOException {
    try (L1Client l1 = clients.get()) {
      return l1.within(CHECK_LIMIT, provider -> new RpcProvider(provider, inbox).terms()).bridge();
    }
  }

  /**
   * Sets a check of the bridge contract that applies in addition to that of {@link
   * Builder#allowBridge}, and replaces any set here before. While it returns a rejection reason,
   * this member signs neither the bridge's first batch of messages nor a batch with a deposit.
   */
  public void restrictBridge(Function<L1Bridge, Optional<String>> objection) {
    restriction = objection;
  }

  /** Returns how far the chain has read L1, and what the last poll of L1 found. Does not block. */
  public L1Status status() {
    Signing run = signing;
    return run == null
        ? new L1Status(decided, 0, List.of(), 0, Optional.empty())
        : run.status(decided);
  }

  /**
   * The follower's periodic task. It polls L1 when the interval has passed or the chain's {@link
   * L1Position} has changed, and requests a block when a signed batch is ready.
   */
  private final class Rounds implements Scheduler.Round {
    private final HotShotNode engine;
    private final Signing run;
    private final Scheduler time;
    private final LongWaitLogger waits;

    private Optional<L1Position> polled = Optional.empty();
    private long polledNanos;
    private Optional<L1Position> requestedAt = Optional.empty();
    private long requestedNanos;
    private long waitingSinceNanos;

    Rounds(HotShotNode engine, Signing run, Scheduler time) {
      this.engine = engine;
      this.run = run;
      this.time = time;
      waits =
          new LongWaitLogger(
              time::nanoTime,
              cause -> LOG.info("waiting for L1: {}", cause),
              cause ->
                  LOG.warn(
                      "cannot follow L1: {}. See doc/rollups/l1.md#if-the-positions-age-rises",
                      cause));
      polledNanos = time.nanoTime() - pollInterval.toNanos();
      requestedNanos = polledNanos;
      waitingSinceNanos = time.nanoTime();
    }

    @Override
    public Duration run() throws InterruptedException {
      if (!hasDecided) {
        return TICK;
      }
      Membership epoch = engine.epochs().latest();
      if (!epoch.supportsSettlement()) {
        run.fail(needsVersion());
        waits.warn(needsVersion());
        return TICK;
      }
      Committee committee = epoch.committee();
      Optional<L1Position> position = decided;
      // Poll sooner after the position has moved, but not at once: on a node that is catching up,
      // it moves all the time.
      boolean hurries = !position.equals(polled) && run.status(position).problem().isEmpty();
      if (time.nanoTime() - polledNanos >= pollInterval.toNanos() / (hurries ? 8 : 1)) {
        if (engine.readiness().reason() == NodeReadiness.Reason.HELD) {
          return TICK;
        }
        polled = position;
        run.poll(position, committee);
        polledNanos = time.nanoTime();
        Optional<String> problem = run.status(position).problem();
        if (problem.isPresent()) {
          waits.warn(problem.get());
        } else if (waits.end()) {
          LOG.info("following L1 again");
        }
      }
      run.collect(committee);
      if (!position.equals(requestedAt) || run.entry(position, committee).isEmpty()) {
        requestedAt = position;
        waitingSinceNanos = time.nanoTime();
      }
      if (run.entry(decided, committee).isPresent()) {
        requestBlock();
      }
      return TICK;
    }

    /**
     * Asks the consensus engine for a block to carry a signed L1 batch, less often the longer that
     * batch has waited. Otherwise a batch that leaders cannot execute would cause empty blocks at
     * full speed.
     */
    private void requestBlock() {
      long now = time.nanoTime();
      if (now - requestedNanos
          >= Math.min((now - waitingSinceNanos) / 4, LONGEST_BACKOFF.toNanos())) {
        requestedNanos = now;
        engine.requestBlock();
      }
    }

    Duration failed(RuntimeException failure) {
      run.fail(failure);
      waits.warn(FailureText.text(failure));
      return pollInterval;
    }
  }

  /** Configures a follower. */
  public static final class Builder {
    private final EthereumAddress inbox;
    private final Supplier<L1Client> clients;
    private Optional<Duration> pollInterval = Optional.empty();
    private Optional<Function<L1Bridge, Optional<String>>> bridge = Optional.empty();
    private boolean needsBridge;

    private Builder(EthereumAddress inbox, Supplier<L1Client> clients) {
      this.inbox = inbox;
      this.clients = clients;
    }

    /**
     * Sets the time between polls, from 100 ms to a minute. Every poll then asks the provider. By
     * default a member polls every 4 seconds, but asks only as often as L1's finality requires. All
     * members should use the same interval.
     */
    public Builder pollInterval(Duration interval) {
      pollInterval = Optional.of(MessageQueue.requirePollInterval(interval));
      return this;
    }

    /**
     * Allows the inbox contract to be a bridge, which also takes ether deposits. Use it only for an
     * EVM chain: on any other chain, the deposits could not be withdrawn.
     *
     * @param objection returns why the bridge must not be followed, or empty. It must ask both
     *     {@code Settlement.objectionToBridge} and {@code EngineClient.objectionToExit}. It is
     *     called on the follower's thread in each poll of L1 before the chain's first L1 batch, and
     *     in each that finds a deposit.
     */
    public Builder allowBridge(Function<L1Bridge, Optional<String>> objection) {
      this.bridge = Optional.of(objection);
      return this;
    }

    /**
     * Like {@link #allowBridge}, but also rejects an inbox contract that is not a bridge, because a
     * chain can never change its inbox after the first L1 batch. {@code Rollup} uses this with the
     * checks of a state machine's bridge.
     */
    public Builder requireBridge(Function<L1Bridge, Optional<String>> objection) {
      needsBridge = true;
      return allowBridge(objection);
    }

    /** Returns the follower, which has no thread or connection until it is started. */
    public L1Follower build() {
      return new L1Follower(this);
    }
  }

  private static String needsVersion() {
    return "a network with a DA committee follows L1 only from protocol version 3 on; restart the members with "
        + L1AdviceNames.PROTOCOL_VERSION.with(3);
  }
}

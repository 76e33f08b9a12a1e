package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.internal.server.ServerSettings;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a CDN server is and hands out.
 *
 * @param port to listen on; 0 for any free one
 * @param nodes members of the network
 * @param startDelay least time from the server's start to founding a network
 * @param timing handed to every node
 * @param maxTransactions most transactions in a block of a network founded here
 * @param availability how a network founded here keeps payloads available
 * @param genesis fixes the network; without it one is founded or adopted
 * @param timeouts for handshakes and silence
 * @param queues most that waits for one client
 * @param connections bounds on them
 * @param threads event loops; one serves a machine's worth of small networks
 * @param application makes the application's genesis of a network founded here
 * @param address to listen on; all local ones if absent
 */
public record CdnServerOptions(
    int port,
    int nodes,
    Duration startDelay,
    Timing timing,
    int maxTransactions,
    Availability availability,
    Optional<Genesis> genesis,
    CdnTimeouts timeouts,
    CdnQueues queues,
    CdnConnectionLimits connections,
    int threads,
    ApplicationGenesis application,
    Optional<InetAddress> address) {
  /** Time to founding unless chosen otherwise. */
  public static final Duration DEFAULT_START_DELAY = Duration.ofSeconds(10);

  /** Checks the ranges. */
  public CdnServerOptions {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " is not between 0 and 65535");
    }
    if (nodes < 1 || nodes > Committee.MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "number of nodes " + nodes + " is not between 1 and " + Committee.MAX_MEMBERS);
    }
    if (startDelay.isNegative() || startDelay.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException(
          "start delay " + startDelay + " is not between 0 and 1 day");
    }
    if (maxTransactions < 1) {
      throw new IllegalArgumentException(
          "max transactions is " + maxTransactions + ", not 1 or more");
    }
    if (availability.committeeSize() > nodes) {
      throw new IllegalArgumentException(
          "a data availability committee of "
              + availability.committeeSize()
              + " members, but the number of nodes is "
              + nodes);
    }
    if (genesis.isPresent() && genesis.get().committee().size() != nodes) {
      throw new IllegalArgumentException(
          "the genesis has "
              + genesis.get().committee().size()
              + " members, but the number of nodes is "
              + nodes);
    }
    connections.checkFor(nodes);
    if (threads < 1 || threads > 64) {
      throw new IllegalArgumentException("a server has 1 to 64 threads, not " + threads);
    }
  }

  /** Nothing of the application's in the genesis. */
  public CdnServerOptions(
      int port,
      int nodes,
      Duration startDelay,
      Timing timing,
      int maxTransactions,
      Availability availability,
      Optional<Genesis> genesis,
      CdnTimeouts timeouts,
      CdnQueues queues,
      CdnConnectionLimits connections,
      int threads) {
    this(
        port,
        nodes,
        startDelay,
        timing,
        maxTransactions,
        availability,
        genesis,
        timeouts,
        queues,
        connections,
        threads,
        ApplicationGenesis.NONE,
        Optional.empty());
  }

  /** On all local addresses. */
  public CdnServerOptions(
      int port,
      int nodes,
      Duration startDelay,
      Timing timing,
      int maxTransactions,
      Availability availability,
      Optional<Genesis> genesis,
      CdnTimeouts timeouts,
      CdnQueues queues,
      CdnConnectionLimits connections,
      int threads,
      ApplicationGenesis application) {
    this(
        port,
        nodes,
        startDelay,
        timing,
        maxTransactions,
        availability,
        genesis,
        timeouts,
        queues,
        connections,
        threads,
        application,
        Optional.empty());
  }

  /** Start delay 10 s, default timing and limits, no fixed genesis, one thread. */
  public static CdnServerOptions of(int port, int nodes) {
    return new CdnServerOptions(
        port,
        nodes,
        DEFAULT_START_DELAY,
        Timing.defaults(),
        Genesis.DEFAULT_MAX_TRANSACTIONS,
        Availability.ALL,
        Optional.empty(),
        CdnTimeouts.defaults(),
        new CdnQueues(16 << 20, 64 << 20),
        CdnConnectionLimits.defaults(nodes),
        1);
  }

  /** The same with another start delay. */
  public CdnServerOptions withStartDelay(Duration delay) {
    return with(copy -> copy.startDelay = delay);
  }

  /** The same with another timing to hand out. */
  public CdnServerOptions withTiming(Timing other) {
    return with(copy -> copy.timing = other);
  }

  /** The same with another bound on the transactions of a block. */
  public CdnServerOptions withMaxTransactions(int count) {
    return with(copy -> copy.maxTransactions = count);
  }

  /** The same with another way to keep payloads available. */
  public CdnServerOptions withAvailability(Availability other) {
    return with(copy -> copy.availability = other);
  }

  /** The same for one network only, which has as many members as there are nodes. */
  public CdnServerOptions withGenesis(Genesis fixed) {
    return with(copy -> copy.genesis = Optional.of(fixed));
  }

  /** The same with other timeouts. */
  public CdnServerOptions withTimeouts(CdnTimeouts other) {
    return with(copy -> copy.timeouts = other);
  }

  /** The same with other queues. */
  public CdnServerOptions withQueues(CdnQueues other) {
    return with(copy -> copy.queues = other);
  }

  /** The same with other bounds on connections. */
  public CdnServerOptions withConnections(CdnConnectionLimits other) {
    return with(copy -> copy.connections = other);
  }

  /** The same with another number of event loops. */
  public CdnServerOptions withThreads(int count) {
    return with(copy -> copy.threads = count);
  }

  /** The same with something of the application's in the genesis of a network founded here. */
  public CdnServerOptions withApplicationGenesis(ApplicationGenesis other) {
    return with(copy -> copy.application = other);
  }

  /** The same on one address of this machine. */
  public CdnServerOptions withAddress(InetAddress one) {
    return with(copy -> copy.address = Optional.of(one));
  }

  private CdnServerOptions with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.toOptions();
  }

  /** The components that a {@code with} method may change. */
  private final class Copy {
    Duration startDelay = startDelay();
    Timing timing = timing();
    int maxTransactions = maxTransactions();
    Availability availability = availability();
    Optional<Genesis> genesis = genesis();
    CdnTimeouts timeouts = timeouts();
    CdnQueues queues = queues();
    CdnConnectionLimits connections = connections();
    int threads = threads();
    ApplicationGenesis application = application();
    Optional<InetAddress> address = address();

    CdnServerOptions toOptions() {
      return new CdnServerOptions(
          port,
          nodes,
          startDelay,
          timing,
          maxTransactions,
          availability,
          genesis,
          timeouts,
          queues,
          connections,
          threads,
          application,
          address);
    }
  }

  ServerSettings settings() {
    return new ServerSettings(
        address,
        port,
        nodes,
        startDelay,
        timing,
        maxTransactions,
        availability,
        genesis,
        application::of,
        queues.with(timeouts),
        connections.limits(),
        threads);
  }
}

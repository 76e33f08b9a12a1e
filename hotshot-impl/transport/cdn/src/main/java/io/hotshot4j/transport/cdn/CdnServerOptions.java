package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import io.hotshot4j.transport.cdn.internal.server.ServerAccess;
import io.hotshot4j.transport.cdn.internal.server.ServerSettings;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The settings of a {@link CdnServer}.
 *
 * @param port the port to listen on, or 0 for any free port
 * @param nodes the number of members in the genesis; the server follows later changes by itself
 * @param startDelay the minimum time from server start until it bootstraps a network
 * @param timing the timing parameters sent to every node
 * @param maxTransactions the transaction limit per block, if this server creates the genesis
 * @param availability the data availability mode, if this server creates the genesis
 * @param genesis the only network to serve; if empty, the server creates or adopts a genesis
 * @param timeouts the handshake, heartbeat and idle timeouts
 * @param queues the sizes of the send queues for each client
 * @param connections the connection limits
 * @param threads the number of event loops; 1 is enough for small networks
 * @param application builds the application's part, if this server creates the genesis
 * @param address the address to listen on; if empty, loopback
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
  /** The default start delay. */
  public static final Duration DEFAULT_START_DELAY = Duration.ofSeconds(10);

  /** Validates the ranges, and that the options agree on the number of members. */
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
          "max transactions must be at least 1, not " + maxTransactions);
    }
    if (availability.committeeSize() > nodes) {
      throw new IllegalArgumentException(
          "the DA committee has %s members, but the number of nodes is %s"
              .formatted(availability.committeeSize(), nodes));
    }
    if (genesis.isPresent() && genesis.get().committee().size() != nodes) {
      throw new IllegalArgumentException(
          "the genesis has %s members, but the number of nodes is %s"
              .formatted(genesis.get().committee().size(), nodes));
    }
    connections.checkFor(nodes);
    if (threads < 1 || threads > 64) {
      throw new IllegalArgumentException("threads must be between 1 and 64, not " + threads);
    }
  }

  /** Returns the defaults: a 10 s start delay, no fixed genesis and 1 thread. */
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
        1,
        ApplicationGenesis.NONE,
        Optional.empty());
  }

  /** Returns a copy with this start delay. */
  public CdnServerOptions withStartDelay(Duration delay) {
    return with(copy -> copy.startDelay = delay);
  }

  /** Returns a copy that sends these timing parameters to the nodes. */
  public CdnServerOptions withTiming(Timing other) {
    return with(copy -> copy.timing = other);
  }

  /** Returns a copy with this transaction limit per block. */
  public CdnServerOptions withMaxTransactions(int count) {
    return with(copy -> copy.maxTransactions = count);
  }

  /** Returns a copy with this data availability mode. */
  public CdnServerOptions withAvailability(Availability other) {
    return with(copy -> copy.availability = other);
  }

  /**
   * Returns a copy that serves only this genesis, which must have {@code nodes} members. The server
   * then admits no {@linkplain CdnServer.Builder#observers observers} unless it is told to.
   */
  public CdnServerOptions withGenesis(Genesis fixed) {
    return with(copy -> copy.genesis = Optional.of(fixed));
  }

  /** Returns a copy with these timeouts. */
  public CdnServerOptions withTimeouts(CdnTimeouts other) {
    return with(copy -> copy.timeouts = other);
  }

  /** Returns a copy with these queue sizes. */
  public CdnServerOptions withQueues(CdnQueues other) {
    return with(copy -> copy.queues = other);
  }

  /** Returns a copy with these connection limits. */
  public CdnServerOptions withConnections(CdnConnectionLimits other) {
    return with(copy -> copy.connections = other);
  }

  /** Returns a copy with this number of event loops. */
  public CdnServerOptions withThreads(int count) {
    return with(copy -> copy.threads = count);
  }

  /** Returns a copy that uses this function to build the application's part of a new genesis. */
  public CdnServerOptions withApplicationGenesis(ApplicationGenesis other) {
    return with(copy -> copy.application = other);
  }

  /**
   * Returns a copy that listens on this local address, or with a wildcard address on all. Beyond
   * loopback, the server needs a {@linkplain CdnServer.Builder#key key}, and a genesis unless it
   * {@linkplain CdnServer.Builder#admitAnyKey admits any key}.
   */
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

  ServerSettings settings(ServerAccess access) {
    FileDescriptorBudget files = FileDescriptorBudget.ofProcess();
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
        members -> connections.grown(nodes, members).limits(members, files),
        threads,
        access);
  }
}

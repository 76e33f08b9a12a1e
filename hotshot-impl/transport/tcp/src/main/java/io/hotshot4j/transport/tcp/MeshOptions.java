package io.hotshot4j.transport.tcp;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.mesh.MeshTransportSettings;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The settings of a {@link MeshTransport}. Immutable: each {@code with} method returns a copy. */
public final class MeshOptions {
  /**
   * The default threshold for sending a broadcast in erasure-coded pieces: 1 MiB. See {@link
   * #withPiecesFrom}.
   */
  public static final long DEFAULT_PIECES_FROM = 1 << 20;

  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(MeshOptions.class);
  private static final int MAX_OBSERVERS = 1_024;

  private final Genesis genesis;
  private final CryptoSuite crypto;
  private final Values values;

  /** The option values, which are mutated only while a copy is being made. */
  private static final class Values {
    Optional<String> host = Optional.empty();
    Optional<String> routeTo = Optional.empty();
    int port;
    List<PeerAddress> advertised = List.of();
    List<PeerAddress> peers = List.of();
    Optional<Path> addressFile = Optional.empty();
    int observers;
    long piecesFrom = DEFAULT_PIECES_FROM;

    Values copy() {
      Values copy = new Values();
      copy.host = host;
      copy.routeTo = routeTo;
      copy.port = port;
      copy.advertised = advertised;
      copy.peers = peers;
      copy.addressFile = addressFile;
      copy.observers = observers;
      copy.piecesFrom = piecesFrom;
      return copy;
    }
  }

  private MeshOptions(Genesis genesis, CryptoSuite crypto, Values values) {
    this.genesis = genesis;
    this.crypto = crypto;
    this.values = values;
  }

  /**
   * Returns the defaults: a free port, no known peers, and members only. The signer is called three
   * times at the start, possibly while the engine is also signing.
   */
  public static MeshOptions of(Genesis genesis, CryptoSuite crypto) {
    return new MeshOptions(genesis, crypto, new Values());
  }

  /**
   * Returns the defaults for a node. If it has a home directory, peer addresses are stored there in
   * the file {@code peers}.
   */
  public static MeshOptions of(LocalNode node) {
    MeshOptions options = of(node.genesis(), node.crypto());
    return node.home().map(home -> options.withAddressFile(Path.of(home, "peers"))).orElse(options);
  }

  private MeshOptions with(Consumer<Values> change) {
    Values copy = values.copy();
    change.accept(copy);
    return new MeshOptions(genesis, crypto, copy);
  }

  /**
   * Sets the interface to listen on; {@code 0.0.0.0} means all. The default is the one that reaches
   * {@link #withRouteTo}'s host, or else the {@linkplain #withPeers peers}, or else the one in the
   * address file, or else loopback. The mesh rebinds when that interface changes, for example
   * because a name resolves only after the start. A name given here may also resolve later.
   */
  public MeshOptions withHost(String host) {
    String checked = new PeerAddress(host, 1).host();
    return with(copy -> copy.host = Optional.of(checked));
  }

  /** Listens only on the interface that reaches this host, such as the CDN server's. */
  public MeshOptions withRouteTo(String host) {
    return with(copy -> copy.routeTo = Optional.of(host));
  }

  /** Sets the port. The default, 0, means the one in the address file if it is free, or any. */
  public MeshOptions withPort(int port) {
    require(port >= 0 && port <= 65_535, "port " + port + " is not between 0 and 65535");
    return with(copy -> copy.port = port);
  }

  /** Sets up to 8 addresses at which others reach this node, if not where it listens. */
  public MeshOptions withAdvertised(List<PeerAddress> addresses) {
    int max = AddressRecord.MAX_ENDPOINTS;
    require(
        addresses.size() <= max,
        "at most " + max + " addresses can be advertised, not " + addresses.size());
    return with(copy -> copy.advertised = List.copyOf(addresses));
  }

  /**
   * Sets addresses to connect to. One member that is running is enough, because peers tell each
   * other where the members are. The list may include this node's own address. A non-member that
   * answers at one of them may follow the chain, but needs {@link #withObservers} to submit.
   */
  public MeshOptions withPeers(List<PeerAddress> addresses) {
    return with(copy -> copy.peers = List.copyOf(addresses));
  }

  /**
   * Remembers this node's port and the members' addresses in a file, whose directory must exist.
   */
  public MeshOptions withAddressFile(Path file) {
    return with(copy -> copy.addressFile = Optional.of(file));
  }

  /**
   * Lets up to so many non-members connect, at most 1,024. They may submit transactions, and share
   * 8 MiB/s of the uplink. A low limit on open files reduces the number, with a warning.
   */
  public MeshOptions withObservers(int max) {
    require(
        max >= 0 && max <= MAX_OBSERVERS,
        "the number of observers must be 0 to " + MAX_OBSERVERS + ", not " + max);
    return with(copy -> copy.observers = max);
  }

  /**
   * Sets the threshold for splitting a broadcast into erasure-coded pieces that the members forward
   * to each other. A frame is split if its length times (recipients - 3) is at least {@code bytes}.
   * Lower it for slow uplinks; {@link Long#MAX_VALUE} always sends whole frames.
   */
  public MeshOptions withPiecesFrom(long bytes) {
    require(bytes >= 0, "the threshold for pieces must not be negative, but is " + bytes);
    return with(copy -> copy.piecesFrom = bytes);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /**
   * Converts these options to the internal settings. Caps the number of observers so that, at two
   * connections each, they use at most half of the mesh's file descriptor budget.
   */
  MeshTransportSettings settings(FileDescriptorBudget files) {
    int observers = Math.min(values.observers, files.forHandshakes() / 4);
    if (observers < values.observers) {
      LOG.get().warn("the mesh admits only {} observers: raise ulimit -n for more", observers);
    }
    return new MeshTransportSettings(
        genesis,
        crypto,
        values.host,
        values.routeTo,
        values.port,
        values.advertised.stream().map(PeerAddress::endpoint).toList(),
        values.peers.stream().map(PeerAddress::endpoint).toList(),
        values.addressFile,
        observers,
        files.forHandshakes() - 2 * observers,
        longestFrame -> 8L * longestFrame,
        values.piecesFrom,
        InetAddress::getAllByName);
  }
}

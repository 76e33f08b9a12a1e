package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.transport.cdn.internal.server.FrameMemory;
import io.hotshot4j.transport.cdn.internal.server.HandshakeAndEpochVerifiers;
import io.hotshot4j.transport.cdn.internal.server.RelayServer;
import io.hotshot4j.transport.cdn.internal.server.ServerAccess;
import io.hotshot4j.transport.cdn.internal.server.ServerStatus;
import io.hotshot4j.transport.cdn.internal.server.ServerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Sends the network configuration and the start signal to the nodes that connect, and relays their
 * frames. It follows changes of members by verifying the ends of epochs. {@code
 * doc/spec/cdn-protocol.md} specifies which nodes become members and when the network starts.
 */
public final class CdnServer implements AutoCloseable {
  private static final long FRAME_BYTES = 384L << 20;

  private final RelayServer relay;

  private final Optional<PublicKey> key;

  private CdnServer(RelayServer relay, Optional<PublicKey> key) {
    this.relay = relay;
    this.key = key;
  }

  /**
   * Starts a server and returns once clients can connect.
   *
   * @param verifier the verifier for the network's signature scheme
   * @throws IOException if the port cannot be bound; the message names the port and the cause
   * @throws IllegalArgumentException if the verifier refuses a key of the genesis
   */
  public static CdnServer start(CdnServerOptions options, Verifier verifier) throws IOException {
    return builder(options, verifier).start();
  }

  /**
   * Returns a builder, for settings that are not part of the options.
   *
   * @param verifier the verifier for the network's signature scheme
   */
  public static Builder builder(CdnServerOptions options, Verifier verifier) {
    return new Builder(options, HandshakeAndEpochVerifiers.of(verifier));
  }

  /** Configures a server beyond its options. Not thread-safe. */
  public static final class Builder {
    private final CdnServerOptions options;
    private HandshakeAndEpochVerifiers verifiers;
    private Optional<Signer> key = Optional.empty();
    private Optional<Predicate<PublicKey>> observers = Optional.empty();
    private boolean admitsAnyKey;
    private boolean allowsPlainText;

    private Builder(CdnServerOptions options, HandshakeAndEpochVerifiers verifiers) {
      this.options = options;
      this.verifiers = verifiers;
    }

    /**
     * Sets the server's own Ed25519 key, and so turns on TLS. Nodes name the public key in the
     * server's {@linkplain CdnServer#address address}, so keep the key across restarts. Clients on
     * loopback may still connect without TLS.
     */
    public Builder key(Signer signer) {
      key = Optional.of(signer);
      return this;
    }

    /**
     * Also admits the keys that the predicate accepts, as observers. They can read the chain and
     * submit transactions. The server keeps asking, on its own threads, and disconnects a key that
     * is no longer accepted. So a concurrent set can change while it runs. The predicate must not
     * block.
     *
     * @throws IllegalStateException if the options have no genesis
     */
    public Builder observers(Predicate<PublicKey> listed) {
      if (options.genesis().isEmpty()) {
        throw new IllegalStateException(
            "a list of observers needs a genesis; set it with CdnServerOptions.withGenesis");
      }
      observers = Optional.of(listed);
      admitsAnyKey = false;
      return this;
    }

    /**
     * Makes the chain public: anyone who reaches the server can read it and submit transactions.
     * Without a genesis, they can also make the server serve another network.
     */
    public Builder admitAnyKey() {
      admitsAnyKey = true;
      return this;
    }

    /**
     * Accepts connections without TLS from every address, and not only from loopback. Anyone on
     * their path can read and alter them.
     */
    public Builder allowPlainText() {
      allowsPlainText = true;
      return this;
    }

    private ServerAccess access() {
      if (options.address().filter(address -> !address.isLoopbackAddress()).isPresent()) {
        if (options.genesis().isEmpty() && !admitsAnyKey) {
          throw new IllegalArgumentException(
              "beyond loopback, a CDN server needs the network's genesis: set it with"
                  + " CdnServerOptions.withGenesis, or call admitAnyKey to serve anyone");
        }
        if (key.isEmpty() && !allowsPlainText) {
          throw new IllegalArgumentException(
              "beyond loopback, a CDN server needs a key for TLS: set it with"
                  + " CdnServer.Builder.key, or call allowPlainText to encrypt nothing");
        }
      }
      boolean isOpen = admitsAnyKey || options.genesis().isEmpty();
      return new ServerAccess(
          key.map(ServerTls::of),
          allowsPlainText,
          isOpen ? _ -> true : observers.orElse(_ -> false));
    }

    /** Sets the network's quorum scheme. The default is a list of the verifier's signatures. */
    public Builder quorumScheme(QuorumScheme quorums) {
      verifiers =
          new HandshakeAndEpochVerifiers(verifiers.verifier(), quorums, verifiers.checkpoint());
      return this;
    }

    /**
     * Sets a trusted checkpoint: the hash of an epoch's last block. The server accepts only a
     * history of epochs that contains this block, so the keys of committees up to that epoch cannot
     * forge one with other members.
     *
     * @throws IllegalStateException if the options have no genesis
     */
    public Builder checkpoint(Hash endingBlock) {
      if (options.genesis().isEmpty()) {
        throw new IllegalStateException(
            "a checkpoint needs a genesis; set it with CdnServerOptions.withGenesis");
      }
      verifiers =
          new HandshakeAndEpochVerifiers(
              verifiers.verifier(), verifiers.quorums(), Optional.of(endingBlock));
      return this;
    }

    /**
     * Starts the server and returns once clients can connect.
     *
     * @throws IOException if the port cannot be bound; the message names the port and the cause
     * @throws IllegalArgumentException if the verifier refuses a key of the genesis, or the server
     *     would listen beyond loopback without a key or a genesis
     */
    public CdnServer start() throws IOException {
      for (Member member :
          options.genesis().map(it -> it.committee().members()).orElse(List.of())) {
        if (!verifiers.verifier().isValidKey(member.key())) {
          throw new IllegalArgumentException(
              ("the genesis lists %s, which is not a valid key for this verifier: pass the verifier"
                      + " of the members' signature scheme%s")
                  .formatted(
                      member.key(),
                      member.key().encoded().length() == 64
                          ? ", and convert keys of 64 bytes with Secp256k1.publicKey"
                          : ", or copy the key again"));
        }
      }
      long frameBytes = FRAME_BYTES + options.nodes() * FrameMemory.BYTES_PER_MEMBER;
      return new CdnServer(
          RelayServer.start(options.settings(access()), verifiers, frameBytes),
          key.map(Signer::publicKey));
    }
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return relay.port();
  }

  /**
   * Returns the address for nodes, whose string is the URL. If the server listens on all
   * interfaces, the host is one of this machine's addresses; any other that leads here works too.
   */
  public CdnAddress address() {
    InetAddress bound = relay.address();
    InetAddress host =
        bound.isAnyLocalAddress()
            ? LocalAddresses.all().stream()
                .min(
                    Comparator.comparing(InetAddress::isLoopbackAddress)
                        .thenComparing(address -> address.getAddress().length))
                .orElse(InetAddress.getLoopbackAddress())
            : bound;
    return new CdnAddress(LocalAddresses.text(host), port(), key);
  }

  /** Returns the current status. */
  public CdnServerStatus status() {
    ServerStatus now = relay.status();
    return new CdnServerStatus(
        now.connections(),
        now.connected(),
        now.expected(),
        now.observers(),
        now.started(),
        now.genesis(),
        now.relayedFrames(),
        now.relayedBytes(),
        now.droppedFrames(),
        now.refusedConnections(),
        now.slowClients());
  }

  /** Returns the latest epoch that the server has verified, or empty until it has a genesis. */
  public Optional<Membership> membership() {
    return relay.membership();
  }

  /** Returns a stage that completes with the network's genesis on the start signal. */
  public CompletionStage<Genesis> started() {
    return relay.started();
  }

  /** Notifies the clients, then waits until the port is released and all threads have stopped. */
  @Override
  public void close() {
    relay.close();
  }
}

package io.hotshot4j.transport.tcp;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import io.hotshot4j.transport.netty.internal.Dialer;
import io.hotshot4j.transport.tcp.internal.mesh.Mesh;
import io.hotshot4j.transport.tcp.internal.mesh.MeshTransportSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes the transports of one network on loopback, and closes them. */
final class Networks implements AutoCloseable {
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 12).mapToObj(Ed25519::insecureKeyPair).toList();

  final Genesis genesis;
  private final Map<Integer, PeerAddress> addresses = new HashMap<>();
  private final List<Runnable> closers = new ArrayList<>();
  private @Nullable CdnServer server;

  /** The keys below {@code members} are the members. */
  Networks(int members) {
    this(members, Genesis.DEFAULT_MAX_BLOCK_BYTES);
  }

  Networks(int members, int blockBytes) {
    genesis =
        Genesis.of(committee(IntStream.range(0, members).toArray())).withMaxBlockBytes(blockBytes);
  }

  static Committee committee(int... numbers) {
    return Committee.ofEqualStake(
        Arrays.stream(numbers).mapToObj(i -> KEYS.get(i).publicKey()).toList());
  }

  static PeerId peer(int number) {
    return KEYS.get(number).publicKey().toPeerId();
  }

  static CryptoSuite crypto(int number) {
    return Ed25519.suite(KEYS.get(number));
  }

  MeshOptions options(int number) {
    return MeshOptions.of(genesis, crypto(number));
  }

  MeshTransport open(MeshOptions options) {
    MeshTransport mesh = MeshTransport.open(options);
    closers.add(mesh::close);
    return mesh;
  }

  /** The same with the settings that have no option. */
  MeshTransport open(MeshOptions options, long observersBytes, Dialer.Resolver resolver) {
    MeshTransportSettings s = options.settings(FileDescriptorBudget.ofProcess());
    MeshTransport mesh =
        new MeshTransport(
            new Mesh(
                new MeshTransportSettings(
                    s.genesis(),
                    s.crypto(),
                    s.host(),
                    s.routeTo(),
                    s.port(),
                    s.advertised(),
                    s.peers(),
                    s.addressFile(),
                    s.observers(),
                    s.handshakes(),
                    _ -> observersBytes,
                    s.piecesFrom(),
                    resolver)));
    closers.add(mesh::close);
    return mesh;
  }

  /** Returns a mesh that knows the addresses of all that this method has made. */
  MeshTransport mesh(int number) {
    addresses.remove(number);
    MeshTransport mesh = open(options(number).withPeers(List.copyOf(addresses.values())));
    addresses.put(number, mesh.address());
    return mesh;
  }

  /** Returns a client of a server that serves every key as an observer of a network of one. */
  Transport cdn(int number) throws IOException {
    if (server == null) {
      server =
          CdnServer.start(
              CdnServerOptions.of(0, 1).withStartDelay(Duration.ZERO), Ed25519.verifier());
    }
    CdnAddress address = new CdnAddress("127.0.0.1", server.port());
    CdnClient client =
        CdnClient.create(
            CdnClientOptions.of(address, crypto(number).signer(), 0), new CdnClientListener() {});
    closers.add(client::close);
    client.network().toCompletableFuture().join();
    return client.transport();
  }

  /** Returns a mesh that learns all addresses through the CDN, with the CDN as its fallback. */
  FallbackTransport fallback(int number) throws IOException {
    FallbackTransport both = FallbackTransport.of(open(options(number)), cdn(number));
    closers.add(both::close);
    return both;
  }

  void stopCdn() {
    Objects.requireNonNull(server).close();
    server = null;
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
    if (server != null) {
      stopCdn();
    }
  }
}

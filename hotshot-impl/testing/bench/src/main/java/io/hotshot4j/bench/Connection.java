package io.hotshot4j.bench;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.bench.Settings.TransportKind;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.NetworkConfig;
import io.hotshot4j.transport.nats.NatsOptions;
import io.hotshot4j.transport.nats.NatsTransport;
import io.hotshot4j.transport.tcp.FallbackTransport;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A replica's way to the others. The replica closes the transport.
 *
 * @param genesis completes when the network is known
 * @param mesh completes when the transport is created, if it has a mesh
 */
record Connection(
    CompletableFuture<Genesis> genesis,
    Function<Genesis, Transport> transport,
    CompletableFuture<MeshTransport> mesh) {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final String HOST = "127.0.0.1";

  static Genesis genesis(int nodes, Availability availability) {
    List<KeyPair> keys = IntStream.range(0, nodes).mapToObj(Ed25519::insecureKeyPair).toList();
    return Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)))
        .withAvailability(availability);
  }

  /**
   * Begins to connect with default settings.
   *
   * @param port that of the server; in a mesh, that of replica 0
   * @param own the genesis, unless a CDN server makes it
   */
  static Connection open(TransportKind kind, int index, int port, Genesis own) {
    CryptoSuite crypto = Ed25519.suite(Ed25519.insecureKeyPair(index));
    CompletableFuture<MeshTransport> mesh = new CompletableFuture<>();
    Function<MeshOptions, MeshTransport> opener =
        options -> {
          mesh.complete(MeshTransport.open(options));
          return mesh.join();
        };
    if (kind.usesCdn()) {
      CdnAddress server = new CdnAddress(HOST, port, Relay.key(kind).map(Signer::publicKey));
      CdnClientOptions options = CdnClientOptions.of(server, crypto.signer(), 0);
      CdnClient client = CdnClient.create(options, new CdnClientListener() {});
      return new Connection(
          client.network().thenApply(NetworkConfig::genesis).toCompletableFuture(),
          genesis ->
              kind != TransportKind.fallback
                  ? client.transport()
                  : FallbackTransport.of(
                      opener.apply(MeshOptions.of(genesis, crypto)), client.transport()),
          mesh);
    }
    return new Connection(
        CompletableFuture.completedFuture(own),
        genesis ->
            kind == TransportKind.nats
                ? nats(genesis, crypto, port)
                : opener.apply(seeded(MeshOptions.of(genesis, crypto), index, port)),
        mesh);
  }

  /** Waits until the mesh, if there is one, is connected to so many members. */
  void awaitDirectPeers(int count) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (mesh.isDone() && mesh.join().status().connected().size() < count) {
      if (System.nanoTime() - start > TIMEOUT_NANOS) {
        throw new IOException("a replica has not connected to " + count + " others within 60 s");
      }
      Thread.sleep(10);
    }
  }

  private static Transport nats(Genesis genesis, CryptoSuite crypto, int port) {
    return NatsTransport.open(
        NatsOptions.of(genesis, crypto, List.of("nats://" + HOST + ":" + port)));
  }

  private static MeshOptions seeded(MeshOptions options, int index, int port) {
    return index == 0
        ? options.withPort(port)
        : options.withPeers(List.of(new PeerAddress(HOST, port)));
  }
}

package io.hotshot4j.node;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import io.hotshot4j.transport.memory.MemoryNetwork;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The keys, genesis and transports of a warm-up network. It has two members, so that both the
 * leader's and the voter's code run.
 */
final class WarmUpNetwork implements WarmUpWorkload.Network, AutoCloseable {
  private final CloseableStack open = NodeRunLifecycle.resources();
  private final List<Path> homes;
  private final List<KeyPair> keys;
  private final Genesis genesis;
  private final Function<LocalNode, Transport> transports;

  WarmUpNetwork(Path directory, Membership real, Class<?> transport) {
    homes = List.of(directory.resolve("a"), directory.resolve("b"));
    keys = homes.stream().map(home -> NodeHome.of(home).key()).toList();
    // Marked keys sign at once, so the first member need not wait for the second.
    homes.stream().map(NodeHome::of).forEach(home -> home.nextStart().markNewKey(home.publicKey()));
    boolean isDispersed = real.genesis().availability().isDispersed();
    genesis =
        Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)))
            .withAvailability(isDispersed ? Availability.committee(1) : Availability.ALL);
    // The host may lack either transport module, so match the class by name, and use each module
    // only in its own nested class.
    if (transport.getName().startsWith("io.hotshot4j.transport.tcp.")) {
      transports = new Mesh();
    } else if (transport.getName().startsWith("io.hotshot4j.transport.cdn.")) {
      transports = new Cdn();
    } else {
      MemoryNetwork memory = MemoryNetwork.create();
      transports = member -> memory.endpoint(member.id());
    }
  }

  @Override
  public List<Path> homes() {
    return homes;
  }

  @Override
  public Genesis genesis() {
    return genesis;
  }

  @Override
  public Transport connect(LocalNode member) {
    return transports.apply(member);
  }

  @Override
  public int startCdn(Timing timing) throws IOException {
    return new Cdn().startServer(genesis, timing);
  }

  @Override
  public <T extends AutoCloseable> T own(T resource) {
    return open.add(resource);
  }

  @Override
  public void close() {
    open.close();
  }

  private static final class Mesh implements Function<LocalNode, Transport> {
    private final List<PeerAddress> earlier = new ArrayList<>();

    @Override
    public Transport apply(LocalNode member) {
      MeshTransport mesh =
          MeshTransport.open(
              MeshOptions.of(member).withHost(WarmUpWorkload.HOST).withPeers(List.copyOf(earlier)));
      earlier.add(mesh.address());
      return mesh;
    }
  }

  /**
   * Creates the members' CDN transports. The first call connects all members, because the server
   * starts the network only once all are connected.
   */
  private final class Cdn implements Function<LocalNode, Transport> {
    private final Map<PeerId, CdnClient> clients = new HashMap<>();

    @Override
    public Transport apply(LocalNode member) {
      try {
        if (clients.isEmpty()) {
          connectAll(member.genesis());
        }
        CdnClient client = Objects.requireNonNull(clients.get(member.id()));
        WarmUpWorkload.await(client.network());
        return client.transport();
      } catch (IOException | InterruptedException | ExecutionException | TimeoutException e) {
        throw new NodeException("cannot run a CDN server on loopback", e);
      }
    }

    int startServer(Genesis network, Timing timing) throws IOException {
      CdnServerOptions options =
          CdnServerOptions.of(0, keys.size())
              .withAddress(InetAddress.getByName(WarmUpWorkload.HOST))
              .withStartDelay(Duration.ZERO)
              .withThreads(1)
              .withTiming(timing)
              .withGenesis(network);
      return own(CdnServer.start(options, Ed25519.verifier())).port();
    }

    private void connectAll(Genesis network) throws IOException {
      var server = new CdnAddress(WarmUpWorkload.HOST, startServer(network, Timing.defaults()));
      for (KeyPair key : keys) {
        var client = CdnClientOptions.of(server, Ed25519.signer(key), network.chainId());
        clients.put(
            key.publicKey().toPeerId(), own(CdnClient.create(client, new CdnClientListener() {})));
      }
    }
  }
}

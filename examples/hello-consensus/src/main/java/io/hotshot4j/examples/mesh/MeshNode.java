package io.hotshot4j.examples.mesh;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.tcp.FallbackTransport;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Starts a node that connects directly to the other members.
 *
 * @param port the port for peers, or 0 for a free one that is then remembered
 * @param peers the addresses of some other members
 * @param directory the directory that holds this node's state
 */
public record MeshNode(
    Genesis genesis, CryptoSuite crypto, int port, List<PeerAddress> peers, Path directory) {

  /** Starts a node that needs no server. The same code handles first start and restart. */
  public HotShotNode start(Application application, NodeOptions options) throws IOException {
    FileStorage storage = FileStorage.open(directory.resolve("consensus"));
    try {
      // snippet:start
      MeshTransport mesh =
          MeshTransport.open(
              MeshOptions.of(genesis, crypto)
                  .withPort(port)
                  .withPeers(peers)
                  .withAddressFile(directory.resolve("peers")));
      HotShotNode node =
          HotShot.node(genesis)
              .crypto(crypto)
              .transport(mesh)
              .storage(storage)
              .application(application)
              .options(options)
              .start();
      // end:start
      return node;
    } catch (RuntimeException e) {
      storage.close();
      throw e;
    }
  }

  /** Returns a transport that uses a CDN server to find the members, and where they cannot meet. */
  public FallbackTransport withFallback(CdnAddress server, CdnClient client) {
    // snippet:fallback
    MeshOptions options =
        MeshOptions.of(genesis, crypto)
            .withRouteTo(server.host())
            .withAddressFile(directory.resolve("peers"));
    return FallbackTransport.of(MeshTransport.open(options), client.transport());
    // end:fallback
  }
}

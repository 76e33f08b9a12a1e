package io.hotshot4j.examples.cdn;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.NetworkConfig;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutionException;

/**
 * Starts a node that connects through a CDN server. The same code handles first start and restart.
 *
 * @param server the address of the CDN server
 * @param configured the genesis of the network to join
 * @param crypto the crypto suite with this node's key
 * @param directory the directory that holds this node's state
 */
public record CdnNode(CdnAddress server, Genesis configured, CryptoSuite crypto, Path directory) {
  /** Waits for the start signal, then starts a node that owns the storage and the connection. */
  public HotShotNode start(Application application, NodeOptions options)
      throws IOException, InterruptedException, ExecutionException {
    // snippet:start
    FileStorage storage = FileStorage.open(directory.resolve("consensus")); // locks the directory
    CdnClient client = null;
    try {
      client = CdnClient.create(clientOptions(), new CdnClientListener() {});
      NetworkConfig network = client.network().toCompletableFuture().get(); // waits for the start
      store(network.genesis());
      return HotShot.node(network.genesis())
          .crypto(crypto)
          .transport(client.transport())
          .storage(storage)
          .application(application)
          .options(options.withTiming(network.timing()))
          .start();
    } catch (IOException | InterruptedException | ExecutionException | RuntimeException e) {
      if (client != null) {
        client.close();
      }
      storage.close();
      throw e;
    }
    // end:start
  }

  // snippet:genesis
  private CdnClientOptions clientOptions() throws IOException {
    CdnClientOptions options = CdnClientOptions.of(server, crypto.signer(), configured.chainId());
    Path file = directory.resolve("genesis");
    if (!Files.exists(file)) {
      return options.withConfiguredGenesis(configured);
    }
    if (!Bytes.wrap(Files.readAllBytes(file)).equals(configured.encoded())) {
      throw new IOException(directory + " belongs to another network, not " + configured.hash());
    }
    return options.withStoredGenesis(configured);
  }

  // end:genesis

  /** Writes a temporary file and renames it, so that a crash cannot leave a partial genesis. */
  private void store(Genesis genesis) throws IOException {
    Path draft = Files.write(directory.resolve("genesis.new"), genesis.encoded().toByteArray());
    try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    Files.move(draft, directory.resolve("genesis"), StandardCopyOption.ATOMIC_MOVE);
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (FileChannel names = FileChannel.open(directory)) {
        names.force(true); // Makes the rename durable.
      }
    }
  }
}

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
 * What it takes to start a node over the CDN, the first time and every later time.
 *
 * @param server the CDN server
 * @param configured the network to take part in
 * @param crypto this node's key
 * @param directory for its state
 */
public record CdnNode(CdnAddress server, Genesis configured, CryptoSuite crypto, Path directory) {
  /** Waits for the network and starts the node, which then owns storage and connection. */
  public HotShotNode start(Application application, NodeOptions options)
      throws IOException, InterruptedException, ExecutionException {
    // snippet:start
    FileStorage storage = FileStorage.open(directory.resolve("consensus")); // takes a lock
    CdnClient client = null;
    try {
      client = CdnClient.create(clientOptions(), new CdnClientListener() {});
      NetworkConfig network = client.network().toCompletableFuture().get(); // the start signal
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
      throw new IOException(directory + " belongs to another network than " + configured.hash());
    }
    return options.withStoredGenesis(configured);
  }

  // end:genesis

  /** Writes under another name first, so that a crash leaves the whole file or none. */
  private void store(Genesis genesis) throws IOException {
    Path draft = Files.write(directory.resolve("genesis.new"), genesis.encoded().toByteArray());
    try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    Files.move(draft, directory.resolve("genesis"), StandardCopyOption.ATOMIC_MOVE);
  }
}

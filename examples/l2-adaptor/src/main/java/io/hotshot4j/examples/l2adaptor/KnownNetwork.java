package io.hotshot4j.examples.l2adaptor;

import io.hotshot4j.adaptor.internal.AdaptorClients;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.file.Directories;
import io.hotshot4j.program.internal.text.Urls;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the adaptor's root of trust, the genesis hash of its HotShot network. The hash is
 * configured, or fetched from the first node that responds, and then stored.
 */
public final class KnownNetwork {
  private static final Logger LOG = LoggerFactory.getLogger(KnownNetwork.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ANSWER = 4 << 20;

  /** Signals that the nodes are down or still starting, so that a later attempt may succeed. */
  static final class OutageException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    OutageException(String message) {
      super(message);
    }
  }

  private KnownNetwork() {}

  /**
   * Returns the genesis hash: the configured one, the stored one, or a node's, in that order.
   *
   * @throws IllegalArgumentException if no node responds, or the configured and stored hashes
   *     differ
   */
  public static Hash genesis(Optional<Hash> told, Optional<Path> directory, List<URI> nodes) {
    Optional<Path> file = directory.map(path -> path.resolve("genesis"));
    Optional<Hash> kept = file.filter(Files::exists).map(KnownNetwork::read);
    if (told.isPresent() && kept.isPresent() && !told.equals(kept)) {
      throw new IllegalArgumentException(
          "--genesis is %s, but %s belongs to the network %s: use another --storage directory"
              .formatted(told.get(), file.get(), kept.get()));
    }
    Hash genesis = told.or(() -> kept).orElseGet(() -> ask(nodes));
    file.filter(_ -> kept.isEmpty())
        .ifPresent(path -> Directories.storeLine(path, genesis.toString()));
    return genesis;
  }

  /**
   * Connects to a network. A checkpoint is verified at once, since a wrong one would otherwise only
   * show as blocks that never arrive.
   *
   * @throws IllegalArgumentException if no node has the genesis, or a chain with the checkpoint
   */
  public static HotShotClient connect(
      Hash genesis, List<URI> nodes, Optional<Checkpoint> checkpoint) {
    return connect(genesis, nodes, List::of, checkpoint);
  }

  /** Like the other {@code connect}, for a client that also uses the seats of a stake table. */
  static HotShotClient connect(
      Hash genesis, List<URI> nodes, Supplier<List<URI>> seats, Optional<Checkpoint> checkpoint) {
    HotShotClient anyChain = anyChain(genesis, nodes, seats);
    if (checkpoint.isEmpty()) {
      return anyChain;
    }
    boolean isUp = isServing(anyChain);
    HotShotClient client = anyChain.withCheckpoint(checkpoint.get());
    try {
      client.epochs();
      return client;
    } catch (ClientException e) {
      String message = "cannot verify --checkpoint: " + e.getMessage();
      client.close();
      throw isUp ? new IllegalArgumentException(message, e) : new OutageException(message);
    }
  }

  private static HotShotClient anyChain(Hash genesis, List<URI> nodes, Supplier<List<URI>> seats) {
    try {
      return AdaptorClients.connect(genesis, nodes, seats);
    } catch (ClientException e) {
      throw AdaptorClients.isOutage(e)
          ? new OutageException(FailureText.text(e))
          : new IllegalArgumentException(
              FailureText.text(e) + "; check --sequencer-url and --genesis", e);
    }
  }

  private static boolean isServing(HotShotClient client) {
    try {
      client.height();
      return true;
    } catch (ClientException _) {
      return false;
    }
  }

  private static Hash read(Path file) {
    try {
      return Hash.parse(TextFileDecoder.read(file, MAX_ANSWER).strip());
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          file + " does not contain a genesis hash: " + e.getMessage(), e);
    }
  }

  private static Hash ask(List<URI> nodes) {
    Http http = new Http("genesis-client", MAX_ANSWER);
    String problem = "";
    for (URI node : nodes) {
      String origin = Urls.origins(node.toString());
      try {
        Hash genesis = http.getJson(node, "/v0/config/genesis", TIMEOUT).field("hash").hash();
        LOG.warn(
            "trusting {} that the network has genesis {}; set --genesis to pin it",
            origin,
            genesis);
        return genesis;
      } catch (IOException | IllegalArgumentException e) {
        problem = origin + " did not return the genesis: " + e.getMessage();
      }
    }
    throw new OutageException(problem);
  }
}

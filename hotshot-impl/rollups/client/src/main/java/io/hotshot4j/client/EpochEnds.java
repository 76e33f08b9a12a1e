package io.hotshot4j.client;

import io.hotshot4j.light.FinalityVerifier;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * Fetches the proofs of how epochs ended, which name each next committee, for a program that has
 * its own {@link FinalityVerifier}. A {@link HotShotClient} does this by itself.
 */
public final class EpochEnds {
  private EpochEnds() {}

  /**
   * Asks each node in turn for the end-of-epoch proofs that the verifier lacks, and adds the valid
   * ones. One node that is honest and up to date is enough to learn them all. Blocks for a limited
   * time per node.
   *
   * @param nodes the base URLs of one or more nodes
   * @return a message for each node that failed
   * @throws IllegalArgumentException if an address is not an HTTP or HTTPS URL
   * @throws ClientException if the calling thread is interrupted
   */
  public static List<String> fetch(FinalityVerifier verifier, List<URI> nodes) {
    List<URI> uris = HotShotClient.checked(nodes);
    List<String> problems = new ArrayList<>();
    try (Connections connections = new Connections()) {
      for (URI uri : uris) {
        try {
          var fetch =
              new EndsFetch(
                  uri,
                  connections,
                  verifier,
                  EndsFetch.ALL,
                  ClientTimeouts.DEFAULT,
                  System::nanoTime);
          HotShotClient.run(uri, fetch::run);
        } catch (NodeFault e) {
          problems.add(NodeUrls.shown(uri) + ": " + e.reason());
        }
      }
    }
    return problems;
  }
}

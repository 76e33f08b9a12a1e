package io.hotshot4j.client;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Fetches the genesis with a given hash from any node that has it, blocking the caller. */
final class GenesisFetch {
  private GenesisFetch() {}

  /**
   * Returns the genesis with the hash {@code wanted}, or throws if no node has it. It asks the
   * nodes in order, and waits only briefly for each before it also asks the next.
   */
  static Genesis run(
      Hash wanted, List<URI> uris, Connections connections, ClientTimeouts timeouts) {
    CompletableFuture<Genesis> found = new CompletableFuture<>();
    List<CompletableFuture<Genesis>> answers = new ArrayList<>();
    for (URI uri : uris) {
      CompletableFuture<Genesis> answer =
          CompletableFuture.supplyAsync(
              () -> {
                Genesis genesis = NodeConnection.genesis(uri, connections, timeouts.answer());
                if (genesis.hash().equals(wanted)) {
                  found.complete(genesis);
                }
                return genesis;
              },
              connections::execute);
      answers.add(answer);
      awaitEither(uri, found, answer, timeouts.lag().toNanos());
      if (found.isDone()) {
        return found.join();
      }
    }
    var all = CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new));
    awaitEither(uris.getFirst(), found, all, Long.MAX_VALUE);
    if (found.isDone()) {
      return found.join();
    }
    throw failure(wanted, uris, answers);
  }

  private static void awaitEither(
      URI node, CompletableFuture<?> a, CompletableFuture<?> b, long nanos) {
    HotShotClient.run(node, () -> Connections.awaitEnd(CompletableFuture.anyOf(a, b), nanos));
  }

  private static ClientException failure(
      Hash wanted, List<URI> uris, List<CompletableFuture<Genesis>> answers) {
    List<String> problems = new ArrayList<>();
    RuntimeException cause = new IllegalArgumentException("all nodes belong to another network");
    for (int i = 0; i < uris.size(); i++) {
      String problem;
      try {
        CompletableFuture<Genesis> answer = answers.get(i);
        Hash other = HotShotClient.call(uris.get(i), () -> Connections.await(answer)).hash();
        problem = "its genesis is " + other + ", not " + wanted;
      } catch (NodeFault e) {
        problem = e.reason();
        cause = e;
      }
      problems.add(NodeUrls.shown(uris.get(i)) + ": " + problem);
    }
    return new ClientException(
        uris.getLast(),
        "no node returned the genesis " + wanted + ": " + String.join("; ", problems),
        cause);
  }
}

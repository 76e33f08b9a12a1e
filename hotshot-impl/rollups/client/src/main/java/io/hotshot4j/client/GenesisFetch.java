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
          NodeConnection.genesis(uri, connections, timeouts.answer())
              .thenApply(genesis -> {
                if (genesis.hash().equals(wanted)) {
                  found.complete(genesis);
                }
                return genesis;
              });
      answers.add(answer);
      HotShotClient.await(
          uri, connections.deadlines.orElse(either(found, answer), true, timeouts.lag()));
      if (found.isDone()) {
        return found.join();
      }
    }
    HotShotClient.await(
        uris.get(0),
        either(found, CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))));
    if (found.isDone()) {
      return found.join();
    }
    throw failure(wanted, uris, answers);
  }

  private static CompletableFuture<Boolean> either(CompletableFuture<?> a, CompletableFuture<?> b) {
    return CompletableFuture.anyOf(a, b).handle((value, failure) -> true);
  }

  private static ClientException failure(
      Hash wanted, List<URI> uris, List<CompletableFuture<Genesis>> answers) {
    List<String> problems = new ArrayList<>();
    RuntimeException cause = new IllegalArgumentException("all nodes belong to another network");
    for (int i = 0; i < uris.size(); i++) {
      String problem;
      try {
        Hash other = HotShotClient.await(uris.get(i), answers.get(i)).hash();
        problem = "its genesis is " + other + ", not " + wanted;
      } catch (NodeFault e) {
        problem = e.reason();
        cause = e;
      }
      problems.add(NodeUrls.shown(uris.get(i)) + ": " + problem);
    }
    return new ClientException(
        uris.get(uris.size() - 1),
        "no node returned the genesis " + wanted + ": " + String.join("; ", problems),
        cause);
  }
}

package io.hotshot4j.chaos.process;

import io.hotshot4j.chaos.history.History;
import io.hotshot4j.chaos.history.Place;
import io.hotshot4j.chaos.history.Transactions;
import io.hotshot4j.harness.NodeApi;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A client's transaction. Whatever a node answers about it is recorded in the history. */
final class Submission {
  final String hash;

  private final History history;
  private final long namespace;
  private final byte[] payload;

  /** Creates a transaction from a unique name and {@code padding} more bytes. */
  Submission(History history, String name, long namespace, int padding) {
    this.history = history;
    this.namespace = namespace;
    this.payload = (name + "x".repeat(padding)).getBytes(StandardCharsets.US_ASCII);
    this.hash = Transactions.hash(namespace, payload);
    history.submitting(hash, name);
  }

  /** Submits it, and returns whether the node has accepted it. */
  boolean submit(NodeApi api) {
    Optional<NodeApi.Answer> answer = api.submit(namespace, payload).filter(NodeApi.Answer::isOk);
    answer.ifPresent(ok -> history.acknowledged(api.node(), hash, ok.body().asString("")));
    return answer.isPresent();
  }

  /** Returns whether a node reports it as decided. */
  boolean isDecided(NodeApi api) {
    return isDecided(api, () -> {});
  }

  /** The same; runs {@code ifUnknown} if the node responds that it does not know it. */
  boolean isDecided(NodeApi api, Runnable ifUnknown) {
    Optional<NodeApi.Answer> answer = api.transaction(hash);
    int status = answer.map(NodeApi.Answer::status).orElse(0);
    if (status == 200) {
      history.decided(api.node(), hash, Place.of(answer.orElseThrow().body()));
    } else if (status == 404) {
      ifUnknown.run();
    }
    return status == 200;
  }
}

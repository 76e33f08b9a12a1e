package io.hotshot4j.client;

import io.hotshot4j.api.types.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Encodes the requests and decodes the responses of a node's two HTTP routes for submitting
 * transactions, singly or in a batch. A request yields a result for each transaction, which is
 * empty if the node has it, or fails as a whole with a {@link NodeFault}.
 */
record SubmitRoutes(Post post) {
  static final String SINGLE = "submit/submit";
  static final String BATCH = "submit/batch";

  private static final int ACCEPTED = 0;
  private static final int DUPLICATE = 1;
  private static final int POOL_FULL = 2;
  private static final int TOO_LARGE = 3;

  /** Sends a binary body to a route of the node. */
  interface Post {
    CompletableFuture<Answer> send(String route, byte[] body);
  }

  /** Returns the number of bytes that a transaction takes in a batch. */
  static long framedLength(Transaction transaction) {
    return (long) Integer.BYTES + transaction.bytes().length();
  }

  /** Submits one transaction, without a batch. */
  CompletableFuture<List<Optional<NodeFault>>> single(Transaction transaction) {
    return post.send(SINGLE, transaction.bytes().toByteArray())
        .thenApply(answer -> {
          if (answer.status() == 400 || answer.status() == 413) {
            throw NodeFault.refusal(answer.problem());
          }
          if (!successful(answer).text().equals("\"" + transaction.hash() + "\"")) {
            throw NodeFault.of(
                "the node did not acknowledge transaction "
                    + transaction.hash()
                    + ": "
                    + answer.problem());
          }
          return List.of(Optional.empty());
        });
  }

  /**
   * Submits a batch. It counts as undelivered if it is rejected as a whole, because a proxy may
   * block the route or have a lower size limit.
   */
  CompletableFuture<List<Optional<NodeFault>>> batch(List<Transaction> transactions) {
    long length = transactions.stream().mapToLong(SubmitRoutes::framedLength).sum();
    ByteBuffer body = ByteBuffer.allocate(Math.toIntExact(length));
    for (Transaction transaction : transactions) {
      transaction.bytes().putInto(body.putInt(transaction.bytes().length()));
    }
    return post.send(BATCH, body.array())
        .thenApply(answer -> {
          int status = answer.status();
          if (status / 100 == 4 && status != 401 && status != 429) {
            throw NodeFault.undelivered(answer.problem());
          }
          return results(transactions, successful(answer).body());
        });
  }

  private static Answer successful(Answer answer) {
    if (answer.status() == 429) {
      throw NodeFault.full(answer.problem());
    }
    return NodeConnection.successful(answer);
  }

  /**
   * Decodes a batch's response into one result for each transaction. A malformed response fails as
   * a whole.
   */
  private static List<Optional<NodeFault>> results(List<Transaction> transactions, byte[] codes) {
    if (codes.length != transactions.size()) {
      throw NodeFault.of(
          "the response is malformed: %s results for %s transactions"
              .formatted(codes.length, transactions.size()));
    }
    NodeFault full = NodeFault.full("the node returned pool_full: its transaction pool is full");
    List<Optional<NodeFault>> results = new ArrayList<>(codes.length);
    for (int i = 0; i < codes.length; i++) {
      int code = Byte.toUnsignedInt(codes[i]);
      results.add(
          switch (code) {
            case ACCEPTED, DUPLICATE -> Optional.empty();
            case POOL_FULL -> Optional.of(full);
            case TOO_LARGE -> Optional.of(tooLarge(transactions.get(i)));
            default -> throw NodeFault.of("the response is malformed: unknown result " + code);
          });
    }
    return results;
  }

  private static NodeFault tooLarge(Transaction transaction) {
    return NodeFault.refusal(
        "the node returned too_large: the transaction of %s bytes does not fit in a block"
            .formatted(transaction.bytes().length()));
  }
}

package io.hotshot4j.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.RpcException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The queries that an {@link L1Follower} makes about L1 and its inbox contract. Any answer may be
 * false.
 */
interface Provider {
  /**
   * The immutable settings of an L1 inbox contract.
   *
   * @param step members read up to L1 blocks whose numbers are multiples of this
   * @param bridge empty unless the contract also holds deposits
   */
  record Terms(Hash genesis, long step, Optional<L1Bridge> bridge) {}

  /** Returns whether the provider answered, but not in the form that was asked for. */
  static boolean isMalformed(IOException failure) {
    return failure instanceof RpcException call
        && (call.kind() == RpcException.Kind.MALFORMED
            || call.kind() == RpcException.Kind.TOO_LARGE);
  }

  /** A callback that makes all requests of one poll of L1, and returns their result. */
  interface Poll<T> {
    /**
     * Makes the requests. {@code isNew} is true if the provider has changed since the last poll, so
     * that cached answers came from another one.
     */
    T read(boolean isNew) throws IOException;
  }

  /**
   * Runs one poll of L1, with all its requests going to one provider.
   *
   * @param isQuiet whether cached answers may be reused
   * @param named the highest L1 block that the chain or a member claims to be finalized
   */
  default <T> T poll(boolean isQuiet, long named, Poll<T> poll) throws IOException {
    return poll.read(false);
  }

  Terms terms() throws IOException;

  /** Returns the number of the latest finalized block. */
  long finalized() throws IOException;

  L1Block block(long number) throws IOException;

  /**
   * Returns up to 16 inbox messages from index {@code first} on, of those that were sent in L1
   * blocks up to {@code until}.
   */
  List<L1Message> read(long first, long until) throws IOException;

  /** Returns the number of messages that have ever been sent to the L1 inbox contract. */
  long count() throws IOException;

  /** Returns the number of messages whose delivery has been proven to the inbox. */
  long confirmed() throws IOException;
}

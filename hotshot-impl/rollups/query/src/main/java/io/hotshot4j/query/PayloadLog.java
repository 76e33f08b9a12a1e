package io.hotshot4j.query;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;

/**
 * Reads large payloads from the node's consensus log, so that the query database need not store
 * them again. The log has each block before the database gets it, and prunes it only after the
 * database has pruned it. Any thread may call it.
 */
public interface PayloadLog {
  /**
   * Returns the encoded payload of a decided block, or empty if the log lacks it now.
   *
   * @throws io.hotshot4j.query.QueryException if the log cannot be read
   */
  Optional<Bytes> payload(long height, Hash leaf);
}

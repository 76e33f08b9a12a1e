package io.hotshot4j.chaos.history;

import tools.jackson.databind.JsonNode;

/**
 * Where a node says a transaction is.
 *
 * @param height of its block
 * @param block the block's hash
 * @param index in the block
 */
public record Place(long height, String block, int index) {
  /** Reads a node's response about a transaction. */
  public static Place of(JsonNode transaction) {
    return new Place(
        transaction.path("block_height").longValue(0),
        transaction.path("block_hash").asString(""),
        transaction.path("index").intValue(0));
  }
}

package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.List;

/**
 * An execution block as a client reports it.
 *
 * @param transactions the hashes of its transactions
 */
public record ClientBlock(
    long number, String hash, String stateRoot, long timestamp, List<String> transactions) {
  static ClientBlock of(Json block) throws IOException {
    return new ClientBlock(
        block.field("number").counter(),
        block.field("hash").text(),
        block.field("stateRoot").text(),
        block.field("timestamp").counter(),
        block.field("transactions").texts());
  }
}

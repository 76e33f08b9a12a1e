package io.hotshot4j.examples.evmnode.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * An execution block as a client reports it.
 *
 * @param transactions the hashes of its transactions
 */
public record ClientBlock(
    long number, String hash, String stateRoot, long timestamp, List<String> transactions) {
  static ClientBlock of(JsonNode block) {
    List<String> transactions = new ArrayList<>();
    block.path("transactions").forEach(hash -> transactions.add(hash.asText()));
    return new ClientBlock(
        Long.decode(block.path("number").asText()),
        block.path("hash").asText(),
        block.path("stateRoot").asText(),
        Long.decode(block.path("timestamp").asText()),
        List.copyOf(transactions));
  }
}

package io.hotshot4j.chaos.history;

import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A decided block as one node tells it.
 *
 * @param height its height
 * @param view the view it was proposed in
 * @param hash commitment of its leaf
 * @param parent commitment of the leaf before
 * @param digest over everything the node says of leaf, header and payload
 * @param transactions hashes of its transactions, computed from the payload
 */
public record ChainBlock(
    long height, long view, String hash, String parent, String digest, List<String> transactions) {
  /** Checks nothing; copies. */
  public ChainBlock {
    transactions = List.copyOf(transactions);
  }

  /**
   * From an element of {@code availability/leaf/..} and its block from {@code
   * availability/block/..}. The proof is left out: nodes may know different signers.
   *
   * @throws IllegalArgumentException if the two do not fit together
   */
  public static ChainBlock of(JsonNode leafAnswer, JsonNode block) {
    JsonNode leaf = leafAnswer.path("leaf");
    JsonNode header = block.path("header");
    String hash = leaf.path("commitment").asString("");
    if (!hash.equals(block.path("hash").asString(""))
        || !leafAnswer.path("header").equals(header)
        || leaf.path("height").longValue(0) != header.path("height").longValue(0)) {
      throw new IllegalArgumentException("leaf " + leafAnswer + " does not match block " + block);
    }
    List<String> transactions = transactions(block);
    if (transactions.size() != block.path("num_transactions").intValue(0)) {
      throw new IllegalArgumentException(
          "block " + hash + " has a different number of transactions than it declares");
    }
    return new ChainBlock(
        leaf.path("height").longValue(0),
        leaf.path("view_number").longValue(0),
        hash,
        leaf.path("parent_commitment").asString(""),
        Transactions.digest((leaf + "\n" + block).getBytes(StandardCharsets.UTF_8)),
        transactions);
  }

  /** The digest of a block alone, for comparing one reading with another. */
  public static String digest(JsonNode block) {
    return Transactions.digest(block.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static List<String> transactions(JsonNode block) {
    try {
      return Transactions.hashes(block.path("payload").path("raw_payload").binaryValue());
    } catch (JacksonException e) {
      throw new IllegalArgumentException("the payload of " + block + " is not base64", e);
    }
  }
}

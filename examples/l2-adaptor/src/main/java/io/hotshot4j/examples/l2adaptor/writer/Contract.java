package io.hotshot4j.examples.l2adaptor.writer;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.ethereum.AbiWriter;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import java.io.IOException;
import java.util.Map;

/**
 * Reads a contract on L1.
 *
 * @param provider who is asked
 * @param address of the contract
 */
record Contract(JsonRpcClient provider, EthereumAddress address) {
  private static final int WORD = 32;

  /**
   * Calls a function without arguments that gives words.
   *
   * @param words how many
   */
  Bytes read(String function, int words) throws IOException {
    JsonNode answer =
        provider.call(
            "eth_call",
            Map.of("to", address.toString(), "data", "0x" + AbiWriter.selector(function).toHex()),
            "latest");
    String text = answer.asText();
    if (!text.matches("0x[0-9a-fA-F]{" + 2 * WORD * words + "}")) {
      throw new IOException(
          provider.server()
              + ": calling "
              + function
              + " on "
              + address
              + " returned '"
              + text
              + "'; check that this is the rollup contract's address");
    }
    return Bytes.ofHex(text);
  }

  /** A number among words, of 63 bits at most. */
  static long number(Bytes words, int index) throws IOException {
    long value = words.asReadOnlyBuffer().getLong(WORD * index + WORD - Long.BYTES);
    if (value < 0) {
      throw new IOException("the contract returned a number that is out of range");
    }
    return value;
  }

  static EthereumAddress addressAt(Bytes words, int index) {
    int from = WORD * (index + 1) - EthereumAddress.LENGTH;
    return new EthereumAddress(words.slice(from, EthereumAddress.LENGTH));
  }
}

package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a contract on L1.
 *
 * @param provider the provider to ask
 * @param address the contract's address
 */
record Contract(JsonRpcClient provider, EthereumAddress address) {
  private static final int WORD = 32;

  /** Calls a function without arguments in the latest block; it must return so many words. */
  Bytes read(String function, int words) throws IOException {
    return read(function, new AbiWriter(), words);
  }

  /** Calls a function in the latest block; it must return so many words. */
  Bytes read(String function, AbiWriter arguments, int words) throws IOException {
    return read("latest", function, arguments, words);
  }

  /** Calls a function in the block with this tag; it must return so many words. */
  Bytes read(String block, String function, AbiWriter arguments, int words) throws IOException {
    return readAt(block, function, arguments, words).orElseThrow(() -> unexpected(function));
  }

  /** Calls a function in the block with this tag. Empty if the address has no code there. */
  Optional<Bytes> readAt(String block, String function, AbiWriter arguments, int words)
      throws IOException {
    Map<String, String> call =
        Map.of("to", address.toString(), "data", "0x" + arguments.call(function).toHex());
    String text = provider.call("eth_call", call, block).asText();
    if (text.equals("0x")) {
      return Optional.empty();
    }
    if (!text.matches("0x[0-9a-fA-F]{" + 2 * WORD * words + "}")) {
      throw unexpected(function);
    }
    return Optional.of(Bytes.ofHex(text));
  }

  /** Does not quote the result, which is the provider's text. */
  private IOException unexpected(String function) {
    return new IOException(
        provider.server()
            + ": calling "
            + function
            + " on "
            + address
            + " returned no valid result; check the contract's address and that this is the right L1");
  }

  /** Returns a rollup contract's operator; empty in phase 2. */
  Optional<EthereumAddress> operator() throws IOException {
    return Optional.of(addressAt(read("operator()", 1), 0))
        .filter(operator -> !operator.equals(EthereumAddress.ZERO));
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

package io.hotshot4j.support.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a contract on L1.
 *
 * @param provider the provider to ask
 * @param address the contract's address
 */
public record Contract(Rpc provider, EthereumAddress address) {
  private static final int WORD = 32;

  /** Calls a function without arguments in the latest block; it must return so many words. */
  public Bytes read(String function, int words) throws IOException {
    return read(function, new AbiWriter(), words);
  }

  /** Calls a function in the latest block; it must return so many words. */
  public Bytes read(String function, AbiWriter arguments, int words) throws IOException {
    return read("latest", function, arguments, words);
  }

  /** Calls a function in the block with this tag; it must return so many words. */
  public Bytes read(String block, String function, AbiWriter arguments, int words)
      throws IOException {
    return readAt(block, function, arguments, words).orElseThrow(() -> unexpected(function));
  }

  /** Calls a function in the block with this tag. Empty if the address has no code there. */
  public Optional<Bytes> readAt(String block, String function, AbiWriter arguments, int words)
      throws IOException {
    Map<String, String> call =
        Map.of("to", address.toString(), "data", "0x" + arguments.call(function).toHex());
    Json result = provider.call("eth_call", call, block);
    String text = result.isText() ? result.text() : "";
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
        ("%s: calling %s on %s returned no valid result; check the contract's address and that"
                + " this is the right L1")
            .formatted(provider.server(), function, address));
  }

  /** Returns the word at an index as a number of at most 63 bits. */
  public static long number(Bytes words, int index) throws IOException {
    long value = words.asReadOnlyBuffer().getLong(WORD * index + WORD - Long.BYTES);
    if (value < 0) {
      throw new IOException("the contract returned a number that is out of range");
    }
    return value;
  }

  /** Returns the word at an index as an address. */
  public static EthereumAddress addressAt(Bytes words, int index) {
    int from = WORD * (index + 1) - EthereumAddress.LENGTH;
    return new EthereumAddress(words.slice(from, EthereumAddress.LENGTH));
  }
}

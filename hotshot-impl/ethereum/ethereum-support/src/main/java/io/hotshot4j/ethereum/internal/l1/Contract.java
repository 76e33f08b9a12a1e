package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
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

  /** Thrown if a contract call finds no code, reverts, or returns a result of the wrong length. */
  public static final class Refused extends L1Fault {
    private static final long serialVersionUID = 1L;

    private final boolean hasNoCode;

    private Refused(String message, boolean hasNoCode) {
      super(Kind.CONTRACT, message);
      this.hasNoCode = hasNoCode;
    }

    /** Returns whether the call returned nothing, as for an address without a contract. */
    public boolean hasNoCode() {
      return hasNoCode;
    }
  }

  /** Calls a function without arguments in the latest block, expecting this many 32-byte words. */
  public Bytes read(String function, int words) throws IOException {
    return read(function, new AbiWriter(), words);
  }

  /** Calls a function in the latest block. The result must be {@code words} 32-byte words long. */
  public Bytes read(String function, AbiWriter arguments, int words) throws IOException {
    return read("latest", function, arguments, words);
  }

  /** Calls a function in the block with this tag, expecting this many 32-byte words. */
  public Bytes read(String block, String function, AbiWriter arguments, int words)
      throws IOException {
    return provider.fromOne(one ->
        new Contract(one, address)
            .readAt(block, function, arguments, words)
            .orElseThrow(() -> noCode(function)));
  }

  /** Calls a function in the block with this tag. Empty if the address has no code there. */
  public Optional<Bytes> readAt(String block, String function, AbiWriter arguments, int words)
      throws IOException {
    Bytes result = callOrRefuse(block, function, arguments);
    if (!result.isEmpty() && result.length() != WORD * words) {
      throw unexpected(function, "");
    }
    return Optional.of(result).filter(found -> !found.isEmpty());
  }

  private Bytes callOrRefuse(String block, String function, AbiWriter arguments)
      throws IOException {
    try {
      return call(block, function, arguments);
    } catch (RpcErrorException e) {
      if (!e.isRevert()) {
        throw e;
      }
      Refused refusal = unexpected(function, " (execution reverted)");
      refusal.initCause(e);
      throw refusal;
    }
  }

  /**
   * Calls a function whose result may have any number of words. A revert is thrown as the
   * provider's {@link RpcErrorException}.
   */
  public Bytes call(String block, String function, AbiWriter arguments) throws RpcException {
    Map<String, String> call =
        Map.of("to", address.toString(), "data", "0x" + arguments.call(function).toHex());
    if (provider.call("eth_call", call, block).plain() instanceof String text
        && text.matches("0x[0-9a-fA-F]*")
        && text.length() % (2 * WORD) == "0x".length()) {
      return Bytes.ofHex(text);
    }
    throw malformed(provider.server(), function, "it is not a sequence of 32-byte words");
  }

  /** Returns the exception for a call whose result is empty. */
  public Refused noCode(String function) {
    return new Refused(
        ("%s has no contract at %s that answers %s; check the contract's address, and that the"
                + " provider serves the right L1 and is in sync")
            .formatted(provider.server(), address, function),
        true);
  }

  /**
   * Returns advice to append to a "no contract at this address" error, including the age of the
   * provider's latest block. That age lets the user tell whether the address is wrong or the
   * provider has not yet seen the deployment.
   */
  public static String lagAdvice(Rpc provider) {
    try {
      L1Header head = L1Header.read(provider, "latest");
      long age = L1Client.timeOf(provider).currentTimeMillis() / 1000 - head.timeSeconds();
      return "its latest block, %d, is %d s old; if the contract is newer, try again later"
          .formatted(head.number(), Math.max(0, age));
    } catch (IOException _) {
      return "if the contract is new, try again later";
    }
  }

  private Refused unexpected(String function, String details) {
    return new Refused(
        ("%s: calling %s on %s returned no valid result%s; check the contract's address and that"
                + " this is the right L1")
            .formatted(provider.server(), function, address, details),
        false);
  }

  /** Returns the exception for an answer that is not in the form that was asked for. */
  public static RpcException malformed(URI provider, String what, String why) {
    return new RpcException(
        "%s gave a malformed answer for %s: %s".formatted(provider, what, why),
        RpcException.Kind.MALFORMED);
  }

  /**
   * Returns the contract's logs whose first topic is {@code event}, in an inclusive block range.
   */
  public List<Json> logs(Hash event, long from, long to) throws IOException {
    return LogSearch.oldestFirst(this, List.of(event), from, to).all();
  }

  /** Calls a getter that returns a hash. */
  public Hash hash(String function) throws IOException {
    return Hash.of(read(function, 1).toByteArray());
  }

  /** Calls a getter that returns an address. */
  public EthereumAddress address(String function) throws IOException {
    return addressAt(read(function, 1), 0);
  }

  /** Calls a getter that returns the dynamic type {@code bytes}. */
  public Bytes bytes(String function) throws IOException {
    Bytes result = callOrRefuse("latest", function, new AbiWriter());
    if (result.isEmpty()) {
      throw noCode(function);
    }
    int start = 2 * WORD; // After the offset and the length.
    if (result.length() < start || number(result, 1) > result.length() - start) {
      throw unexpected(function, "");
    }
    return result.slice(start, (int) number(result, 1));
  }

  /** Calls a getter that returns a number of at most 63 bits. */
  public long number(String function) throws IOException {
    return number(read(function, 1), 0);
  }

  /** Returns the 32-byte ABI word at an index as a number; throws if it exceeds 63 bits. */
  public static long number(Bytes words, int index) throws IOException {
    BigInteger value = new BigInteger(1, words.slice(WORD * index, WORD).toByteArray());
    if (value.bitLength() >= Long.SIZE) {
      throw new RpcException(
          "the contract returned a number that is out of range", RpcException.Kind.MALFORMED);
    }
    return value.longValue();
  }

  /** Returns the 32-byte ABI word at an index as an address. */
  public static EthereumAddress addressAt(Bytes words, int index) {
    int from = WORD * (index + 1) - EthereumAddress.LENGTH;
    return new EthereumAddress(words.slice(from, EthereumAddress.LENGTH));
  }
}

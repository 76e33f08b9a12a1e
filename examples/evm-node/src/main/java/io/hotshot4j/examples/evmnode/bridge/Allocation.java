package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.RlpWriter;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.file.FileFaults;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * The accounts that an execution client's genesis file creates.
 *
 * @param total the sum of their balances, in wei
 * @param stateRoot the root of the state that has exactly these accounts
 */
record Allocation(BigInteger total, Bytes stateRoot) {
  private static final int MAX_FILE_BYTES = 64 << 20;
  private static final int WORD = 32;

  /** Reads a file in the format of Geth and Besu. */
  static Allocation read(Path file) {
    try {
      byte[] text = TextFileDecoder.read(file, MAX_FILE_BYTES).getBytes(StandardCharsets.UTF_8);
      return of(Json.parseFields("the file", text, "alloc").field("alloc"));
    } catch (JsonException | IllegalArgumentException e) {
      throw new ProgramException(
          "cannot use the execution genesis %s: %s".formatted(file, e.getMessage()), e);
    } catch (IOException e) {
      throw new ProgramException("cannot read " + file + ": " + FileFaults.explain(e), e);
    }
  }

  private static Allocation of(Json accounts) throws JsonException {
    Trie state = new Trie();
    Set<Bytes> seen = new HashSet<>();
    BigInteger total = BigInteger.ZERO;
    for (String name : accounts.keys()) {
      Bytes address = padded(name, EthereumAddress.LENGTH);
      if (!seen.add(address)) {
        throw new IllegalArgumentException("it lists the account 0x" + address.toHex() + " twice");
      }
      Json account = accounts.field(name);
      BigInteger balance = number(account.field("balance"));
      Json code = account.field("code");
      RlpWriter fields =
          new RlpWriter()
              .number(number(account.field("nonce")))
              .number(balance)
              .bytes(storageRoot(account.field("storage")))
              .bytes(Trie.hash(code.isNull() ? Bytes.EMPTY : Bytes.ofHex(code.text())));
      state.put(address, new RlpWriter().list(fields).toBytes());
      total = total.add(balance);
    }
    return new Allocation(total, state.root());
  }

  private static Bytes storageRoot(Json slots) throws JsonException {
    Trie storage = new Trie();
    if (!slots.isNull()) {
      for (String slot : slots.keys()) {
        BigInteger value = new BigInteger(1, padded(slots.field(slot).text(), WORD).toByteArray());
        if (value.signum() > 0) {
          storage.put(padded(slot, WORD), new RlpWriter().number(value).toBytes());
        }
      }
    }
    return storage.root();
  }

  /** A number is decimal unless it starts with 0x, and zero if it is absent. */
  private static BigInteger number(Json value) {
    String text = value.isNull() ? "0" : String.valueOf(value.plain());
    if (text.matches("[0-9]{1,78}")) {
      return new BigInteger(text);
    }
    if (text.matches("0[xX]\\p{XDigit}{0,64}")) {
      return new BigInteger("0" + text.substring(2), 16);
    }
    throw new IllegalArgumentException(
        "'" + Json.excerpt(text) + "' is not a decimal or hexadecimal whole number");
  }

  private static Bytes padded(String text, int length) {
    String digits = text.replaceFirst("^0[xX]", "");
    if (!digits.matches("\\p{XDigit}{0," + 2 * length + "}")) {
      throw new IllegalArgumentException(
          "'%s' is not a hexadecimal value of up to %d bytes"
              .formatted(Json.excerpt(text), length));
    }
    return Bytes.ofHex("0".repeat(2 * length - digits.length()) + digits);
  }
}

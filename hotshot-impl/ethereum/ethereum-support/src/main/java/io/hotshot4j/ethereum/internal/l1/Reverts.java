package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why a contract has refused a call. */
public final class Reverts {
  private static final int WORD = 32;
  private static final String ERROR = "Error(string)";
  private static final String PANIC = "Panic(uint256)";
  private static final Pattern OUTPUT = Pattern.compile("0x([0-9a-f]{8})((?:[0-9a-f]{64})*+)\\b");
  private static final Map<String, String> TEXTS = texts();

  private record Revert(String signature, Bytes arguments) {}

  private Reverts() {}

  /** Returns the revert reason as readable text, or empty if the error is not a revert. */
  public static Optional<String> explain(RpcErrorException error) {
    Optional<String> known = find(error).map(Reverts::text);
    return known.isEmpty() && error.isRevert()
        ? Optional.of("the contract reverted without a reason that this release knows")
        : known;
  }

  /** Returns the name of the Solidity error in a revert, or an empty string if it is unknown. */
  public static String name(RpcErrorException error) {
    return find(error).map(it -> it.signature().replaceAll("\\(.*", "")).orElse("");
  }

  /**
   * Returns the text in which to search for the revert data. Ethereum clients put it into the
   * error's data directly, after a text, or in a nested object.
   */
  private static String output(RpcErrorException error) {
    return (error.data().plain() + " " + error.reason()).toLowerCase(Locale.ROOT);
  }

  private static Optional<Revert> find(RpcErrorException error) {
    Matcher output = OUTPUT.matcher(output(error));
    if (!output.find()) {
      return Optional.empty();
    }
    return Stream.concat(Stream.of(ERROR, PANIC), TEXTS.keySet().stream())
        .filter(signature -> AbiWriter.selector(signature).toHex().equals(output.group(1)))
        .map(signature -> new Revert(signature, Bytes.ofHex(output.group(2))))
        .findFirst();
  }

  private static String text(Revert revert) {
    Bytes arguments = revert.arguments();
    if (revert.signature().equals(ERROR)) {
      int from = Math.min(2 * WORD, arguments.length());
      String padded =
          new String(
              arguments.toByteArray(), from, arguments.length() - from, StandardCharsets.UTF_8);
      return "the contract reverted: " + Json.excerpt(padded.trim());
    }
    if (revert.signature().equals(PANIC)) {
      return "the contract reverted because of " + panic(argument(arguments, 0, "uint256"));
    }
    String text = Objects.requireNonNull(TEXTS.get(revert.signature()));
    String[] types = revert.signature().replaceAll(".*\\(|\\)", "").split(",", -1);
    for (int i = 0; i < types.length; i++) {
      text = text.replace("{" + i + "}", argument(arguments, i, types[i]));
    }
    return text;
  }

  private static String argument(Bytes arguments, int index, String type) {
    if (arguments.length() < WORD * (index + 1)) {
      return "(unknown)";
    }
    Bytes word = arguments.slice(WORD * index, WORD);
    return switch (type) {
      case "address" -> Contract.addressAt(word, 0).toString();
      case "bytes32" -> "0x" + word.toHex();
      default -> new BigInteger(1, word.toByteArray()).toString();
    };
  }

  private static String panic(String code) {
    return switch (code) {
      case "1" -> "a failed assertion";
      case "17" -> "an arithmetic overflow";
      case "18" -> "a division by zero";
      case "49", "50" -> "an array index out of bounds";
      case "65" -> "too large an allocation";
      default -> "internal error " + code;
    };
  }

  private static Map<String, String> texts() {
    try (InputStream in = Reverts.class.getResourceAsStream("reverts.properties")) {
      Properties texts = new Properties();
      texts.load(in);
      return texts.stringPropertyNames().stream()
          .collect(Collectors.toUnmodifiableMap(name -> name, texts::getProperty));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

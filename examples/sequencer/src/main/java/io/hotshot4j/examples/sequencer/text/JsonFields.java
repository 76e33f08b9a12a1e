package io.hotshot4j.examples.sequencer.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import java.util.Iterator;
import java.util.Set;

/**
 * Reads the fields of JSON files that people edit. Throws an {@link IllegalArgumentException} that
 * names the field and what is allowed.
 */
public final class JsonFields {
  private static final Verifier KEYS = Ed25519.verifier();

  private JsonFields() {}

  /** Parses a valid public key. */
  public static PublicKey key(String text) {
    try {
      PublicKey key = new PublicKey(Bytes.ofHex(text));
      if (KEYS.isValidKey(key)) {
        return key;
      }
    } catch (IllegalArgumentException e) {
      // Said below.
    }
    throw new IllegalArgumentException(
        "key '%s' (%s digits): not a public key; %s"
            .formatted(
                text,
                text.length(),
                text.length() == 64
                    ? "a digit is wrong, so copy the key again"
                    : "expected the 64 hex digits that keygen prints"));
  }

  /**
   * Returns a string without the spaces that come along when people copy it, or an empty one if the
   * field is missing. Refuses a number, which would be read as digits that nobody meant.
   */
  public static String text(JsonNode node, String field) {
    JsonNode value = node.path(field);
    if (!value.isMissingNode() && !value.isTextual()) {
      throw new IllegalArgumentException("'" + field + "' is " + value + ", not a quoted string");
    }
    return value.asText("").strip();
  }

  /** Returns a whole number within limits, or a default if the field is missing. */
  public static long number(JsonNode node, String field, long otherwise, long least, long most) {
    JsonNode value = node.path(field);
    if (value.isMissingNode()) {
      return otherwise;
    }
    if (!value.isIntegralNumber() || !value.canConvertToLong()) {
      throw new IllegalArgumentException("'" + field + "' is " + value + ", not a whole number");
    }
    if (value.longValue() < least || value.longValue() > most) {
      throw new IllegalArgumentException(
          "'" + field + "' is " + value + ", not " + least + " to " + most);
    }
    return value.longValue();
  }

  /** Throws unless the node is an object without other fields than the known ones. */
  public static void checkFields(JsonNode node, Set<String> known, String where) {
    if (!node.isObject()) {
      throw new IllegalArgumentException(where + " is not a JSON object");
    }
    for (Iterator<String> names = node.fieldNames(); names.hasNext(); ) {
      String name = names.next();
      if (!known.contains(name)) {
        throw new IllegalArgumentException(
            "%s has an unknown field '%s'; valid fields are %s"
                .formatted(where, name, known.stream().sorted().toList()));
      }
    }
  }
}

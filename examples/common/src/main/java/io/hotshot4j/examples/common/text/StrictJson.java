package io.hotshot4j.examples.common.text;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Parses manually edited JSON. Rejects duplicate fields and trailing content. */
public final class StrictJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private StrictJson() {}

  /**
   * Parses a document.
   *
   * @throws IllegalArgumentException with the line, column and cause of an error
   */
  public static JsonNode tree(byte[] json) {
    try {
      return MAPPER.readTree(json);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          place(e.getLocation()) + " is not JSON: " + cause(e.getOriginalMessage()), e);
    } catch (IOException e) {
      // Where the first bytes look like UTF-16 or UTF-32 and the others are none.
      throw new IllegalArgumentException("it is not valid text: " + e.getMessage(), e);
    }
  }

  private static String place(@Nullable JsonLocation at) {
    return at == null ? "it" : "line " + at.getLineNr() + ", column " + at.getColumnNr();
  }

  /** After the cause, the parser goes on with settings of its own that nobody can change here. */
  private static String cause(@Nullable String message) {
    return String.valueOf(message).split(": ", 2)[0];
  }
}

package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.program.internal.http.ApiError;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads submitted transactions in JSON. A byte order mark and UTF-16 are accepted, because people
 * send files as they saved them. Otherwise parsing is strict: no duplicate or unknown fields.
 */
final class SubmitBody {
  /** The parser for the current format: {@code {"namespace": 1, "payload": "<base64>"}}. */
  static final SubmitBody CURRENT = new SubmitBody(false);

  /**
   * The parser that also accepts the legacy format of 2023: {@code {"vm": 1, "payload": [bytes]}}.
   */
  static final SubmitBody LEGACY = new SubmitBody(true);

  private static final int MAX_DEPTH = 32;
  private static final int MAX_DIGITS = 64;
  private static final int MAX_NAME = 256;
  private static final BigInteger MAX_NAMESPACE =
      BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);
  private static final Pattern WHITE_SPACE = Pattern.compile("[\\x00-\\x20]");
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNumberLength(MAX_DIGITS)
                  .maxNameLength(MAX_NAME)
                  .build())
          .build();

  private final boolean legacy;

  private SubmitBody(boolean legacy) {
    this.legacy = legacy;
  }

  /** Parses one transaction from a heap buffer. Invalid input throws an {@link ApiError}. */
  Transaction read(ByteBuffer body, int maxPayloadBytes) {
    return parse(body, "object", parser -> object(parser, maxPayloadBytes));
  }

  /** Parses a JSON array of transactions. Oversized ones pass, because the mempool reports them. */
  List<Transaction> batch(ByteBuffer body) {
    return parse(body, "array", this::array);
  }

  /** Parses a body with a function that reads the value at the parser's current token. */
  private static <T> T parse(ByteBuffer body, String kind, Function<JsonParser, T> value) {
    int start = body.arrayOffset() + body.position();
    try (JsonParser parser =
        JSON.createParser(ObjectReadContext.empty(), body.array(), start, body.remaining())) {
      parser.nextToken();
      T read = value.apply(parser);
      if (parser.nextToken() != null) {
        throw malformed("unexpected data after the " + kind);
      }
      return read;
    } catch (UnexpectedEndOfInputException _) {
      throw malformed("unexpected end of input");
    } catch (StreamConstraintsException _) {
      throw malformed(
          "the limits are %s digits per number, %s characters per name and a nesting depth of %s"
              .formatted(MAX_DIGITS, MAX_NAME, MAX_DEPTH));
    } catch (JacksonException e) {
      // Jackson has no exception of its own for bytes that are not text.
      boolean isText = !String.valueOf(e.getOriginalMessage()).startsWith("Invalid UTF-");
      throw malformed(
          (isText ? "syntax error or duplicate field" : "bytes that are not UTF-8")
              + where(e.getLocation()));
    }
  }

  private List<Transaction> array(JsonParser parser) {
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      throw malformed("expected an array such as [" + shape() + "]");
    }
    List<Transaction> batch = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      BatchLimits.requireRoom(batch);
      try {
        batch.add(object(parser, BatchLimits.JSON_BYTES));
      } catch (ApiError e) {
        throw BatchLimits.at(batch.size(), e);
      }
    }
    return BatchLimits.requireAny(batch);
  }

  private static String where(@Nullable TokenStreamLocation place) {
    return place == null ? "" : " at line " + place.getLineNr() + ", column " + place.getColumnNr();
  }

  private Transaction object(JsonParser parser, int maxPayloadBytes) {
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      throw malformed("expected an object such as " + shape());
    }
    @Nullable Long namespace = null;
    byte @Nullable [] payload = null;
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String field = parser.currentName();
      JsonToken value = parser.nextToken();
      if (field.equals("namespace") || legacy && field.equals("vm")) {
        if (namespace != null) {
          throw malformed("the namespace is given twice");
        }
        namespace = namespace(parser, field, value);
      } else if (field.equals("payload")) {
        payload = value == JsonToken.VALUE_STRING ? base64(parser.getString()) : numbers(parser);
        if (payload.length > maxPayloadBytes) {
          throw tooLarge(maxPayloadBytes);
        }
      } else {
        throw ApiError.badRequest(
            "unknown_field", "unknown field '" + ApiError.echo(field) + "', expected " + shape());
      }
    }
    if (namespace == null || payload == null) {
      throw ApiError.badRequest(
          "missing_field",
          "the field '%s' is missing, expected %s"
              .formatted(namespace == null ? "namespace" : "payload", shape()));
    }
    ByteBuffer bytes = ByteBuffer.allocate(NamespacedTransaction.PREFIX_LENGTH + payload.length);
    return Transaction.of(Bytes.wrap(bytes.putLong(namespace).put(payload).array()));
  }

  private static long namespace(JsonParser parser, String field, JsonToken value) {
    if (value == JsonToken.VALUE_NUMBER_INT) {
      BigInteger number = parser.getBigIntegerValue();
      if (number.signum() >= 0 && number.compareTo(MAX_NAMESPACE) <= 0) {
        return number.longValue();
      }
    }
    throw ApiError.badRequest(
        "invalid_field", "'" + field + "' must be an integer from 0 to " + MAX_NAMESPACE);
  }

  private byte[] base64(String text) {
    try {
      // Few payloads have white space, such as the line breaks of MIME, so only a failure looks for
      // it.
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException _) {
      String joined = WHITE_SPACE.matcher(text).replaceAll("");
      if (joined.length() == text.length()) {
        throw invalidPayload();
      }
      return base64(joined);
    }
  }

  private byte[] numbers(JsonParser parser) {
    if (!legacy || parser.currentToken() != JsonToken.START_ARRAY) {
      throw invalidPayload();
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (parser.currentToken() != JsonToken.VALUE_NUMBER_INT) {
        throw invalidPayload();
      }
      BigInteger number = parser.getBigIntegerValue();
      if (number.signum() < 0 || number.bitLength() > 8) {
        throw invalidPayload();
      }
      bytes.write(number.intValue());
    }
    return bytes.toByteArray();
  }

  private static ApiError tooLarge(int payloadLimit) {
    int prefix = NamespacedTransaction.PREFIX_LENGTH;
    return ApiError.tooLarge(
        "the transaction is larger than %s bytes (%s for the payload and %s for the namespace)"
            .formatted(payloadLimit + prefix, payloadLimit, prefix));
  }

  private ApiError invalidPayload() {
    return ApiError.badRequest(
        "invalid_field",
        "'payload' must be a base64 string"
            + (legacy ? " or an array of numbers from 0 to 255" : ""));
  }

  private String shape() {
    return "{\"namespace\": 1, \"payload\": \"AQI=\"}"
        + (legacy ? " or {\"vm\": 1, \"payload\": [1, 2]}" : "");
  }

  private static ApiError malformed(String what) {
    return ApiError.badRequest("malformed_json", "invalid JSON body: " + what);
  }
}

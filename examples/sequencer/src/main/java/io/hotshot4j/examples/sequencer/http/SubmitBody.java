package io.hotshot4j.examples.sequencer.http;

import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads submitted transactions in JSON. A byte order mark is honored, because people send files as
 * they saved them. Otherwise parsing is strict: UTF-8, and no duplicate or unknown fields.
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
  private static final Base64Variant BASE64 = Base64Variants.MIME_NO_LINEFEEDS.withPaddingAllowed();
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxNumberLength(MAX_DIGITS)
                  .maxNameLength(MAX_NAME)
                  .maxStringLength(4096)
                  .build())
          .build();

  private final boolean legacy;

  private SubmitBody(boolean legacy) {
    this.legacy = legacy;
  }

  /** Parses one transaction from a heap buffer. Invalid input throws an {@link ApiError}. */
  Transaction read(ByteBuffer body, int maxPayloadBytes) {
    Transaction plain = new PlainJson(body).single(maxPayloadBytes);
    return plain != null ? plain : parse(body, maxPayloadBytes);
  }

  /** Parses one transaction with Jackson, bypassing the {@link PlainJson} fast path. */
  Transaction parse(ByteBuffer body, int maxPayloadBytes) {
    return parse(body, "object", parser -> object(parser, maxPayloadBytes));
  }

  /** Parses a JSON array of transactions. Oversized ones pass, because the mempool reports them. */
  List<Transaction> batch(ByteBuffer body) {
    List<Transaction> plain = new PlainJson(body).batch();
    return plain != null ? plain : parseBatch(body);
  }

  /** Parses an array of transactions with Jackson, bypassing the {@link PlainJson} fast path. */
  List<Transaction> parseBatch(ByteBuffer body) {
    return parse(body, "array", this::array);
  }

  /** Reads the value that begins with the parser's current token. */
  private interface Value<T> {
    T read(JsonParser parser) throws IOException;
  }

  private static <T> T parse(ByteBuffer body, String kind, Value<T> value) {
    InputStream bytes =
        new ByteArrayInputStream(
            body.array(), body.arrayOffset() + body.position(), body.remaining());
    try (JsonParser parser = JSON.createParser(new StrictText(TextFileDecoder.reader(bytes)))) {
      parser.nextToken();
      T read = value.read(parser);
      if (parser.nextToken() != null) {
        throw malformed("unexpected data after the " + kind);
      }
      return read;
    } catch (CharacterCodingException e) {
      throw malformed(String.valueOf(e.getMessage()));
    } catch (JsonEOFException e) {
      throw malformed("unexpected end of input");
    } catch (StreamConstraintsException e) {
      throw malformed(
          "the limits are %s digits per number, %s characters per name and a nesting depth of %s"
              .formatted(MAX_DIGITS, MAX_NAME, MAX_DEPTH));
    } catch (JacksonException e) {
      throw malformed("syntax error or duplicate field" + where(e.getLocation()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<Transaction> array(JsonParser parser) throws IOException {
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

  private static String where(@Nullable JsonLocation place) {
    return place == null ? "" : " at line " + place.getLineNr() + ", column " + place.getColumnNr();
  }

  private Transaction object(JsonParser parser, int maxPayloadBytes) throws IOException {
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      throw malformed("expected an object such as " + shape());
    }
    @Nullable Long namespace = null;
    @Nullable BoundedBytes payload = null;
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String field = parser.currentName();
      JsonToken value = parser.nextToken();
      if (field.equals("namespace") || legacy && field.equals("vm")) {
        if (namespace != null) {
          throw malformed("the namespace is given twice");
        }
        namespace = namespace(parser, field, value);
      } else if (field.equals("payload")) {
        payload = payload(parser, value, maxPayloadBytes);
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
    return payload.toTransaction(namespace);
  }

  private static long namespace(JsonParser parser, String field, JsonToken value)
      throws IOException {
    if (value == JsonToken.VALUE_NUMBER_INT) {
      BigInteger number = parser.getBigIntegerValue();
      if (number.signum() >= 0 && number.compareTo(MAX_NAMESPACE) <= 0) {
        return number.longValue();
      }
    }
    throw ApiError.badRequest(
        "invalid_field", "'" + field + "' must be an integer from 0 to " + MAX_NAMESPACE);
  }

  private BoundedBytes payload(JsonParser parser, JsonToken value, int limit) throws IOException {
    BoundedBytes bytes = new BoundedBytes(limit);
    if (value == JsonToken.VALUE_STRING) {
      try {
        parser.readBinaryValue(BASE64, bytes);
      } catch (JsonEOFException e) {
        throw e;
      } catch (JacksonException | IllegalArgumentException e) {
        throw invalidPayload();
      }
      return bytes;
    }
    if (legacy && value == JsonToken.START_ARRAY) {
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
      return bytes;
    }
    throw invalidPayload();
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

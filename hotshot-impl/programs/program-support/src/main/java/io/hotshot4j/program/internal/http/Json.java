package io.hotshot4j.program.internal.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.function.LongFunction;

/** Writes JSON responses: records with snake-case names, byte arrays as base64. */
public final class Json {
  private static final ObjectWriter WRITER =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
          .build()
          .writer();

  private Json() {}

  /** Sends a value as the JSON response. */
  public static void write(Context context, Object value) throws IOException {
    context.contentType("application/json");
    if (WholeBody.needsLength(context)) {
      WholeBody.write(context, bytes(value));
    } else {
      WRITER.writeValue(context.outputStream(), value);
    }
  }

  /** Serializes a value to JSON. */
  public static byte[] bytes(Object value) {
    try {
      return WRITER.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize the response", e);
    }
  }

  /** Sends the values of a range as a JSON array, with only one in memory at a time. */
  public static void writeRange(Context context, long from, long until, LongFunction<?> value)
      throws IOException {
    context.contentType("application/json");
    SequenceWriter values = WRITER.writeValuesAsArray(context.outputStream());
    for (long height = from; height < until; height++) {
      values.write(value.apply(height));
    }
    // Close only on success: the closing bracket would make half a range valid JSON.
    values.close();
  }
}

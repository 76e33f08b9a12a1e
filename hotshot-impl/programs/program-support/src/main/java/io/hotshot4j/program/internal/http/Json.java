package io.hotshot4j.program.internal.http;

import io.hotshot4j.program.internal.text.JsonTrees;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.function.LongFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SequenceWriter;

/** Writes JSON responses: records with snake-case names, byte arrays as base64. */
public final class Json {
  private static final ObjectWriter WRITER =
      JsonTrees.mapper()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .build()
          .writer();

  private Json() {}

  /** Sends a value as the JSON response. */
  public static void write(Context context, Object value) throws IOException {
    context.contentType("application/json");
    if (WholeBody.needsLength(context)) {
      WholeBody.write(context, bytes(value));
    } else {
      send(() -> WRITER.writeValue(context.outputStream(), value));
    }
  }

  /** Serializes a value to JSON. */
  public static byte[] bytes(Object value) {
    return WRITER.writeValueAsBytes(value);
  }

  /** Sends the values of a range as a JSON array, with only one in memory at a time. */
  public static void writeRange(Context context, long from, long until, LongFunction<?> value)
      throws IOException {
    context.contentType("application/json");
    send(() -> {
      SequenceWriter values = WRITER.writeValuesAsArray(context.outputStream());
      for (long height = from; height < until; height++) {
        values.write(value.apply(height));
      }
      // Close only on success: the closing bracket would make half a range valid JSON.
      values.close();
    });
  }

  /** Unwraps the failure of a lost connection, which {@link Errors} would log as a bug. */
  private static void send(Runnable writing) throws IOException {
    try {
      writing.run();
    } catch (JacksonException e) {
      if (e.getCause() instanceof IOException lost) {
        throw lost;
      }
      throw e;
    }
  }
}

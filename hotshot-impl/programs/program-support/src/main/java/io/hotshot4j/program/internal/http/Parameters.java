package io.hotshot4j.program.internal.http;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.javalin.http.Context;
import org.jspecify.annotations.Nullable;

/** Parses request parameters. Each error names the parameter and what is allowed. */
public final class Parameters {
  private Parameters() {}

  /** Returns a path parameter that is a height or another count of blocks. */
  public static long height(Context context, String name) {
    return height(context.pathParam(name), name);
  }

  public static long height(Context context) {
    return height(context, "height");
  }

  public static long height(String text, String name) {
    return number(text, name, View.MAX_VALUE);
  }

  public static int index(Context context, String name) {
    return (int) number(context.pathParam(name), name, Integer.MAX_VALUE);
  }

  public static Hash hash(Context context) {
    String text = context.pathParam("hash");
    try {
      return Hash.parse(text);
    } catch (IllegalArgumentException _) {
      throw ApiError.badRequest(
          "invalid_hash",
          "'" + ApiError.echo(text) + "' is not a hash; expected 0x and 64 hex digits");
    }
  }

  /**
   * Returns the path parameter {@code namespace}: the unsigned 64-bit number that assigns a
   * transaction to a rollup.
   */
  public static long namespace(Context context) {
    return namespace(context.pathParam("namespace"));
  }

  public static long namespace(String text) {
    if (text.matches("[0-9]{1,20}")) {
      try {
        return Long.parseUnsignedLong(text);
      } catch (NumberFormatException _) {
        // Twenty digits may exceed 64 bits; reported below.
      }
    }
    throw ApiError.badRequest(
        "invalid_number",
        "namespace '" + ApiError.echo(text) + "' is not an integer from 0 to 18446744073709551615");
  }

  /** Returns a numeric query parameter, or 0 if it is absent. */
  public static long query(Context context, String name, long limit) {
    @Nullable String text = context.queryParam(name);
    return text == null ? 0 : number(text, name, limit);
  }

  public static long number(String text, String name, long limit) {
    if (text.matches("[0-9]{1,19}")) {
      try {
        long value = Long.parseLong(text);
        if (value <= limit) {
          return value;
        }
      } catch (NumberFormatException _) {
        // Nineteen digits may exceed a long; reported below.
      }
    }
    throw ApiError.badRequest(
        "invalid_number",
        name + " '" + ApiError.echo(text) + "' is not an integer from 0 to " + limit);
  }
}

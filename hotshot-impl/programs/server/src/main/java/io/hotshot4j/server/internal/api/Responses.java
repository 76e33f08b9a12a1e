package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/** The JSON records and conversions that several of the API's responses share. */
final class Responses {
  private static final int MAX_MESSAGE_CHARS = 1024;

  /**
   * For each class, whether a call result of that class is sent as a plain string when the machine
   * declares no result type. Released versions did that for types that contain one of the types
   * below.
   */
  private static final ClassValue<Boolean> IS_TEXT =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Codec.of(type)
              .schema()
              .matches(".*\"type\":\"(uint256|instant|optional|decimal|date|uuid|map)\".*");
        }
      };

  private Responses() {}

  /** An error that the node has reported for a request or a read. */
  record Failure(int status, String code, String message, boolean inDoubt) {
    /** Converts a {@link RequestException}, and throws any other failure. */
    static Failure of(Throwable failure) {
      if (!(FutureFailures.cause(failure) instanceof RequestException e)) {
        throw new CompletionException(FutureFailures.cause(failure));
      }
      int status =
          switch (e.reason()) {
            case INVALID -> 400;
            case EXPIRED, NOT_RETAINED -> 410;
            case REFUSED, THREW, NOT_ADMITTED -> 422;
            case BUSY, UNAVAILABLE -> 503;
          };
      String message = String.valueOf(e.getMessage());
      return new Failure(
          status,
          e.reason().name().toLowerCase(Locale.ROOT),
          message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)),
          e.isInDoubt());
    }

    /**
     * Converts this failure to the HTTP error for a read. It omits {@code inDoubt}, because a read
     * has no effect whose outcome could be unknown.
     */
    ApiError ofRead() {
      return ApiError.of(status, code, message);
    }
  }

  record Emitted(String type, String data) {
    static Emitted of(Event event) {
      return new Emitted(event.type(), hex(event.data()));
    }
  }

  static List<Emitted> events(List<Event> events) {
    return events.stream().map(Emitted::of).toList();
  }

  /** Estimates the length of events in JSON, without the memory to write them. */
  static long length(List<Event> events) {
    long length = 0;
    for (Event event : events) {
      length += 24 + event.type().length() + 2L * event.data().length();
    }
    return length;
  }

  static String hex(Bytes bytes) {
    return "0x" + bytes.toHex();
  }

  static @Nullable String decimal(OptionalLong number) {
    return number.isPresent() ? Long.toString(number.getAsLong()) : null;
  }

  static <T> RawValue json(Codec<T> codec, T value) {
    return new RawValue(codec.encode(value).utf8());
  }

  /**
   * Returns a call's result as JSON of the machine's declared result type. If none is declared or
   * the value does not fit it, the value is encoded by its own class.
   */
  static @Nullable Object result(MachineTypes types, Object value) {
    try {
      if (types.result().isPresent()) {
        return typed(types.result().get(), value);
      }
    } catch (ClassCastException | IllegalArgumentException _) {
      // The call has taken effect, so it must not be answered with an error.
    }
    return result(value);
  }

  /** Returns a machine's result as its codec writes it, or else as a string. */
  static @Nullable Object result(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(Responses::result).toList();
    }
    try {
      if (value == null) {
        return null;
      }
      Class<?> type = typeOf(value);
      return IS_TEXT.get(type) ? String.valueOf(value) : typed(type, value);
    } catch (UnsupportedOperationException | IllegalArgumentException _) {
      return String.valueOf(value);
    }
  }

  /**
   * Returns the type to encode a value as. For a record that implements a {@code sealed} interface,
   * that is the interface, so that the JSON says which variant it is.
   */
  private static Class<?> typeOf(Object value) {
    for (Class<?> parent : value.getClass().getInterfaces()) {
      if (parent.isSealed() && value instanceof Record) {
        return parent;
      }
    }
    return value.getClass();
  }

  private static <T> RawValue typed(Class<T> type, Object value) {
    return json(Codec.of(type), type.cast(value));
  }
}

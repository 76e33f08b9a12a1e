package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.program.internal.http.ApiError;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/**
 * A reader of JSON text that rejects control characters inside JSON strings, and data after base64
 * padding. The JSON parser lets both pass in base64 values: it treats control characters as white
 * space, and continues after padding.
 */
final class StrictText extends FilterReader {
  private boolean inString;
  private boolean escaped;

  /**
   * The number of hex digits left in the current Unicode escape, whose value so far is {@code
   * number}.
   */
  private int digits;

  private int number;

  /** Whether the current JSON string has had a {@code =}, the padding that ends base64. */
  private boolean padded;

  private @Nullable ApiError fault;

  StrictText(Reader text) {
    super(text);
  }

  @Override
  public int read() throws IOException {
    char[] one = new char[1];
    return read(one, 0, 1) < 0 ? -1 : one[0];
  }

  /**
   * Reads and checks characters. An error is thrown only when the parser reaches its position, so
   * that it is attributed to the right transaction of a batch.
   */
  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    if (fault != null) {
      throw fault;
    }
    int read = super.read(target, offset, length);
    int checked = 0;
    try {
      for (; checked < read; checked++) {
        check(target[offset + checked]);
      }
    } catch (ApiError e) {
      fault = e;
      if (checked == 0) {
        throw e;
      }
      return checked;
    }
    return read;
  }

  private void check(char next) {
    if (!inString) {
      inString = next == '"';
      padded = false;
    } else if (next < ' ') {
      throw ApiError.badRequest(
          "malformed_json", "invalid JSON body: a string contains a control character");
    } else if (digits > 0) {
      number = number << 4 | Character.digit(next, 16) & 0xf;
      if (--digits == 0) {
        character((char) number);
      }
    } else if (escaped) {
      escaped = false;
      digits = next == 'u' ? 4 : 0;
      number = 0;
      if (next == '/') {
        character(next);
      }
    } else if (next == '"') {
      inString = false;
    } else if (next == '\\') {
      escaped = true;
    } else {
      character(next);
    }
  }

  private void character(char next) {
    if (padded && next > ' ' && next != '=') {
      throw ApiError.badRequest(
          "invalid_field", "'payload' must be a base64 string with nothing after its padding");
    }
    padded |= next == '=';
  }
}

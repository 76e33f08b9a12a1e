package io.hotshot4j.support.internal.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Decodes text strictly, in the encoding that its byte order mark indicates, and counts lines. */
final class StrictTextReader extends Reader {
  private static final int CHUNK = 8 * 1024;

  private final InputStream source;
  private final ByteBuffer bytes = ByteBuffer.allocate(CHUNK).flip();
  private final CharBuffer text = CharBuffer.allocate(CHUNK).flip();
  private @Nullable CharsetDecoder decoder;
  private boolean ended;
  private long line = 1;
  private char last;

  StrictTextReader(InputStream source) {
    this.source = source;
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (decoder == null) {
      decoder = begin().newDecoder();
      if (decode(decoder) && text.get(text.position()) == TextFileDecoder.MARK) {
        text.get();
      }
    }
    if (!text.hasRemaining() && !decode(decoder)) {
      return -1;
    }
    int count = Math.min(length, text.remaining());
    text.get(target, offset, count);
    return count;
  }

  /** Detects the charset from a byte order mark in the first two bytes; the default is UTF-8. */
  private Charset begin() throws IOException {
    while (bytes.remaining() < 2 && !ended) {
      fill();
    }
    int first = bytes.remaining() < 2 ? 0 : bytes.getShort(0) & 0xffff;
    return switch (first) {
      case 0xfeff -> StandardCharsets.UTF_16BE;
      case 0xfffe -> StandardCharsets.UTF_16LE;
      default -> StandardCharsets.UTF_8;
    };
  }

  private void fill() throws IOException {
    bytes.compact();
    int read = source.read(bytes.array(), bytes.position(), bytes.remaining());
    ended = read < 0;
    bytes.position(bytes.position() + Math.max(0, read)).flip();
  }

  /** Decodes more input into the text buffer. Returns false at the end of the input. */
  private boolean decode(CharsetDecoder from) throws IOException {
    text.clear();
    while (true) {
      CoderResult result = from.decode(bytes, text, ended);
      if (text.position() > 0) {
        text.flip();
        check(from.charset());
        return true;
      }
      if (result.isError()) {
        throw new Undecodable(from.charset(), line);
      }
      if (ended) {
        text.flip();
        return false;
      }
      fill();
    }
  }

  /**
   * Counts the lines in the text buffer, and rejects a NUL character in UTF-8: real text has none,
   * but UTF-16 without a byte order mark would decode that way.
   */
  private void check(Charset charset) throws Undecodable {
    for (int i = text.position(); i < text.limit(); i++) {
      char next = text.get(i);
      if (next == '\0' && charset.equals(StandardCharsets.UTF_8)) {
        throw new Undecodable(charset, line);
      }
      if (next == '\r' || next == '\n' && last != '\r') {
        line++;
      }
      last = next;
    }
  }

  @Override
  public void close() throws IOException {
    source.close();
  }

  private static final class Undecodable extends CharacterCodingException {
    private static final long serialVersionUID = 1L;

    private final String message;

    Undecodable(Charset charset, long line) {
      message = "line " + line + " is not " + charset + ": save the file as UTF-8";
    }

    @Override
    public String getMessage() {
      return message;
    }

    @Override
    public String toString() {
      return message;
    }
  }
}

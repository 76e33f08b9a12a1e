package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;

/**
 * Encodes each event as exactly one line of text, even if it contains untrusted input. Operators'
 * {@code logback.xml} files name this class, so it must keep its name and package.
 */
public final class TextLines extends PatternLayoutEncoder {
  /** Creates the encoder. {@code logback.xml} also uses this constructor. */
  public TextLines() {
    setPattern(
        "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level %logger{0}"
            + " %replace(%msg){'[\\x00-\\x1f\\x7f]+',' '}"
            + "%replace( %rEx{6}){'[\\r\\n\\t ]+',' '}%n%nopex");
  }
}

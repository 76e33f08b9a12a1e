package io.hotshot4j.examples.common.log;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;

/** Events as lines for people. One event is one line, whatever strangers put into it. */
public final class TextLines extends PatternLayoutEncoder {
  /** Made by the configuration, too. */
  public TextLines() {
    setPattern(
        "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level %logger{0}"
            + " %replace(%msg){'[\\x00-\\x1f\\x7f]+',' '}"
            + "%replace( %rEx{6}){'[\\r\\n\\t ]+',' '}%n%nopex");
  }
}

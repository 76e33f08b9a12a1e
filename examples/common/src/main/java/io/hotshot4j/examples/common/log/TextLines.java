package io.hotshot4j.examples.common.log;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.hotshot4j.examples.common.text.OperatorText;

/** Encodes each event as exactly one line of text, even if it contains untrusted input. */
public final class TextLines extends PatternLayoutEncoder {
  /** Creates the encoder. {@code logback.xml} also uses this constructor. */
  public TextLines() {
    setPattern(
        "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level %logger{0}"
            + " %replace(%operatorText){'[\\x00-\\x1f\\x7f]+',' '}"
            + "%replace( %rEx{6}){'[\\r\\n\\t ]+',' '}%n%nopex");
  }

  @Override
  public void start() {
    PatternLayout lines = new PatternLayout();
    lines.getInstanceConverterMap().put("operatorText", Message::new);
    lines.setContext(context);
    lines.setPattern(getPattern());
    lines.start();
    layout = lines;
    started = true;
  }

  private static final class Message extends ClassicConverter {
    @Override
    public String convert(ILoggingEvent event) {
      return OperatorText.of(String.valueOf(event.getFormattedMessage()));
    }
  }
}

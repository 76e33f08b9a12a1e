package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes each event as one line of JSON: time, level, logger and message, plus, if present, the
 * node, the first view and height in the message, and the exception with its stack trace.
 */
final class JsonLines extends EncoderBase<ILoggingEvent> {
  /** Property of the logger context that names the node of this process. */
  static final String NODE = "node";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  /** Matches characters that JSON allows unescaped, but that some programs treat as line breaks. */
  private static final Pattern RAW = Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029]");

  @Override
  public byte[] encode(ILoggingEvent event) {
    ObjectNode line = JSON.createObjectNode();
    line.put("time", TIME.format(Instant.ofEpochMilli(event.getTimeStamp())));
    line.put("level", event.getLevel().toString());
    line.put("logger", event.getLoggerName());
    line.put("message", String.valueOf(event.getFormattedMessage()));
    String node = event.getLoggerContextVO().getPropertyMap().get(NODE);
    if (node != null) {
      line.put(NODE, node);
    }
    Object @Nullable [] arguments = event.getArgumentArray();
    if (arguments != null) {
      addPlace(line, arguments);
    }
    @Nullable IThrowableProxy failure = event.getThrowableProxy();
    if (failure != null) {
      line.put("exception", ThrowableProxyUtil.asString(failure).strip());
    }
    String text =
        RAW.matcher(line.toString())
            .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    return (text + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static void addPlace(ObjectNode line, Object[] arguments) {
    for (Object argument : arguments) {
      if (argument instanceof View view && !line.has("view")) {
        line.put("view", view.value());
      } else if (argument instanceof BlockHeight height && !line.has("height")) {
        line.put("height", height.value());
      }
    }
  }

  @Override
  public byte[] headerBytes() {
    return new byte[0];
  }

  @Override
  public byte[] footerBytes() {
    return new byte[0];
  }
}

package io.hotshot4j.program.internal.http;

import io.javalin.http.Context;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Sends a body that is already in memory. Over HTTP/1.0 it gets a {@code Content-Length}, without
 * which {@link ProxySafety} would not let a proxy cache it.
 */
public final class WholeBody {
  /** The smallest body that is compressed, which is the same as Javalin's threshold. */
  private static final int COMPRESS_FROM_BYTES = 1500;

  private WholeBody() {}

  /** Returns whether the request is HTTP/1.0, where only a length can mark the end of the body. */
  static boolean needsLength(Context context) {
    return context.protocol().equals("HTTP/1.0");
  }

  /**
   * Writes a response body at once instead of after the handler returns, so that the write happens
   * while the handler still holds its {@link Throttle} permit.
   */
  public static void write(Context context, byte[] body) throws IOException {
    if (!needsLength(context)) {
      context.outputStream().write(body);
      return;
    }
    byte[] sent = body;
    if (body.length >= COMPRESS_FROM_BYTES
        && new Preferences(context, "Accept-Encoding").weight("gzip") > 0) {
      sent = gzip(body);
      context.header("Content-Encoding", "gzip");
    }
    context.res().setContentLength(sent.length);
    context.res().getOutputStream().write(sent);
  }

  private static byte[] gzip(byte[] body) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(body);
    }
    return compressed.toByteArray();
  }
}

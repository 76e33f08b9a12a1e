package io.hotshot4j.ethereum.internal.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;

/**
 * An HTTP GET request for server-sent events. Each read has a timeout, but the body has no size
 * limit, so the caller must limit what it buffers.
 */
public final class StreamedGet implements AutoCloseable {
  private final HttpURLConnection connection;

  /** Prepares a request that fails if the server sends nothing for the duration {@code silence}. */
  public StreamedGet(URI url, Duration silence) throws IOException {
    connection = UrlConnectionPost.open(url, true, silence);
    connection.setRequestProperty("Accept", "text/event-stream");
  }

  /** Waits for the response's status. */
  public int status() throws IOException {
    return connection.getResponseCode();
  }

  /** Returns the body, whatever the status. Call it once. */
  public InputStream body() throws IOException {
    InputStream in =
        status() == Http.OK ? connection.getInputStream() : connection.getErrorStream();
    return in == null ? InputStream.nullInputStream() : new BufferedInputStream(in);
  }

  @Override
  public void close() {
    connection.disconnect();
  }
}

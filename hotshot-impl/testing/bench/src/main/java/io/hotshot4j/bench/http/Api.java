package io.hotshot4j.bench.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Single requests to a server on this machine, over connections that are kept alive. */
record Api(int port) {
  private static final int TIMEOUT_MILLIS = 60_000;

  /** Returns the body, or empty if the status is not 200. */
  Optional<String> get(String path) throws IOException {
    return answer(open(path));
  }

  /** The same for a binary request. */
  Optional<String> post(String path, byte[] body) throws IOException {
    HttpURLConnection request = open(path);
    request.setDoOutput(true);
    request.setRequestProperty("Content-Type", "application/octet-stream");
    try (OutputStream out = request.getOutputStream()) {
      out.write(body);
    }
    return answer(request);
  }

  /** Waits until a path answers 200, which includes waiting for the server to listen. */
  void await(String path) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
    while (!answers(path)) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("port " + port + " has not answered " + path + " within 3 minutes");
      }
      Thread.sleep(100);
    }
  }

  private boolean answers(String path) {
    try {
      return get(path).isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  private HttpURLConnection open(String path) throws IOException {
    HttpURLConnection request =
        (HttpURLConnection)
            URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
    request.setRequestProperty("Accept", "application/json");
    request.setReadTimeout(TIMEOUT_MILLIS);
    return request;
  }

  private static Optional<String> answer(HttpURLConnection request) throws IOException {
    boolean isOk = request.getResponseCode() == 200;
    try (InputStream in = isOk ? request.getInputStream() : request.getErrorStream()) {
      String body = in == null ? "" : new String(in.readAllBytes(), UTF_8);
      return isOk ? Optional.of(body) : Optional.empty();
    }
  }
}

package io.hotshot4j.ethereum.internal.http;

import io.hotshot4j.ethereum.internal.http.RpcException.Kind;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * An HTTP client for slow or hostile servers. It limits a response's size and the time until its
 * last byte, whereas the JDK's request timeout ends at the headers. Thread-safe.
 *
 * <p>A library must close it. A program need not, because its threads are daemons.
 */
public final class Http implements AutoCloseable {
  /** The status of a successful request. */
  public static final int OK = 200;

  private static final Pattern BINARY = Pattern.compile("[\\p{Cntrl}&&\\S]");

  private static final Duration END_TIMEOUT = Duration.ofSeconds(1);

  final int maxBytes;
  private final DaemonThreads own = new DaemonThreads();
  private final ExecutorService threads;
  private final HttpClient client;
  private final Set<Future<?>> pending = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** A response's status, complete body and header Retry-After. */
  public record Response(int status, byte[] body, Optional<String> retryAfter) {
    /** Creates a response without a {@code Retry-After} header. */
    public Response(int status, byte[] body) {
      this(status, body, Optional.empty());
    }
  }

  /** Creates a client that follows the JVM's proxy settings. */
  public Http(String threadName, int maxBytes) {
    this(threadName, maxBytes, HttpClient.newBuilder());
  }

  /** Creates a client that also limits the time to connect. */
  public Http(String threadName, int maxBytes, Duration connectTimeout) {
    this(threadName, maxBytes, HttpClient.newBuilder().connectTimeout(connectTimeout));
  }

  private Http(String threadName, int maxBytes, HttpClient.Builder builder) {
    this.maxBytes = maxBytes;
    this.threads = own.virtual(threadName);
    // Handing each step of an exchange to a pool costs more than a call on loopback does.
    this.client = builder.executor(Runnable::run).version(HttpClient.Version.HTTP_1_1).build();
  }

  /** Creates a client that never uses a proxy. */
  public static Http withoutProxy(String threadName, int maxBytes) {
    return new Http(
        threadName, maxBytes, HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY));
  }

  /** Returns a request builder for a base URL plus a path, which begins with a slash. */
  public static HttpRequest.Builder request(URI base, String path) {
    return HttpRequest.newBuilder(ContainerHosts.defer(url(base, path)));
  }

  /** Returns the URL of a path, which begins with a slash, below a base URL. */
  public static URI url(URI base, String path) {
    return URI.create(base.toString().replaceFirst("/+$", "") + path);
  }

  /**
   * Returns whether a URL has a host that {@link #request} can reach. In an {@code http://} URL
   * without user info, the host name may contain underscores, as container names do.
   */
  public static boolean hasHost(URI url) {
    return url.getHost() != null || ContainerHosts.isNamedBy(url) && ProviderUrls.isHttp(url);
  }

  /** Returns whether a request to a URL may cross a network unencrypted. Resolves no name. */
  public static boolean isPlainTextBeyondLoopback(URI url) {
    String host = ProviderUrls.server(url).orElse("").replaceFirst(":\\d+$", "");
    return !"https".equalsIgnoreCase(url.getScheme()) && !LocalAddresses.isLoopback(host);
  }

  /**
   * Refuses to send a token to nodes if others could read it on the way.
   *
   * @param consent the call or option with which the user can allow that
   * @throws IllegalArgumentException if one of the URLs is neither HTTPS nor on loopback
   */
  public static void requireSafeForToken(List<URI> urls, String consent) {
    for (URI url : urls) {
      if (isPlainTextBeyondLoopback(url)) {
        throw new IllegalArgumentException(
            "the token would travel unencrypted to %s: use https or, on a network that you trust, %s"
                .formatted(origin(url), consent));
      }
    }
  }

  /** Returns the scheme, host and port of a URL, which are safe to print. */
  public static URI origin(URI url) {
    return new UrlSecrets(url).origin();
  }

  /** Gets JSON from a node's API; throws with the node's message unless the status is 200. */
  public Json getJson(URI node, String path, Duration timeout) throws RpcException {
    byte[] body = get(request(node, path), timeout);
    try {
      return Json.parse("the response", body);
    } catch (JsonException e) {
      throw new RpcException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Gets a path from a node's API as {@code application/octet-stream}, and returns the body. Throws
   * with the node's message unless the status is 200.
   */
  public byte[] getBinary(URI node, String path, Duration timeout) throws RpcException {
    return get(request(node, path).header("Accept", "application/octet-stream"), timeout);
  }

  private byte[] get(HttpRequest.Builder request, Duration timeout) throws RpcException {
    Response response = send(request, timeout);
    if (response.status() == OK) {
      return response.body();
    }
    String problem;
    try {
      problem = Json.excerpt(Json.parse("the response", response.body()).field("message").text());
    } catch (JsonException _) {
      problem = "HTTP status " + response.status();
    }
    throw new RpcException(problem).withStatus(response.status(), response.retryAfter());
  }

  /** Sends a request and waits for the whole response, whatever its status. */
  public Response send(HttpRequest.Builder builder, Duration timeout) throws RpcException {
    return send(builder, timeout, maxBytes);
  }

  /** Sends a request whose response has its own size limit. */
  public Response send(HttpRequest.Builder builder, Duration timeout, int most)
      throws RpcException {
    HttpRequest request = builder.build();
    return send(request, request.uri(), timeout, most);
  }

  private Response send(HttpRequest request, URI url, Duration timeout, int most)
      throws RpcException {
    return exchange(
        url,
        timeout,
        () -> {
          HttpResponse<InputStream> response =
              client.send(
                  ContainerHosts.resolve(request), HttpResponse.BodyHandlers.ofInputStream());
          try (InputStream body = response.body()) {
            long claimed = response.headers().firstValueAsLong("Content-Length").orElse(0);
            return new Response(
                response.statusCode(),
                read(body, claimed, most),
                response.headers().firstValue("Retry-After"));
          }
        });
  }

  /** Reads a body of limited size. Memory grows with the bytes received, not with those claimed. */
  static byte[] read(InputStream body, long claimed, int most) throws IOException {
    if (claimed <= most) {
      byte[] bytes = body.readNBytes(most);
      if (body.read() < 0) {
        return bytes;
      }
    }
    throw new RpcException("the response exceeds the limit of " + most + " bytes", Kind.TOO_LARGE);
  }

  /**
   * Posts a JSON body, and returns a response of at most {@code most} bytes. Authenticates with the
   * bearer token if there is one, and otherwise with the URL's user and password.
   */
  Response post(URI url, Optional<String> token, byte[] body, Duration timeout, int most)
      throws RpcException {
    if (!ProviderUrls.isHttp(url)) {
      throw new RpcException("the URL must start with http:// or https:// and name a valid host");
    }
    if (token.isEmpty()
        && ProviderUrls.credentials(url).isPresent()
        && isPlainTextBeyondLoopback(url)
        && !"allow-plaintext".equals(url.getFragment())) {
      throw new RpcException(
          "the URL's password would travel unencrypted: use https or, on a network that you trust,"
              + " end the URL with #allow-plaintext");
    }
    Map<String, String> headers = new TreeMap<>(Map.of("Content-Type", "application/json"));
    token
        .map("Bearer "::concat)
        .or(() -> ProviderUrls.basicToken(url).map("Basic "::concat))
        .ifPresent(value -> headers.put("Authorization", value));
    URI target = url.getRawAuthority().contains("@") ? ProviderUrls.withoutCredentials(url) : url;
    if (target.getHost() != null) {
      HttpRequest.Builder request = HttpRequest.newBuilder(target);
      headers.forEach(request::header);
      return send(
          request.POST(HttpRequest.BodyPublishers.ofByteArray(body)).build(), url, timeout, most);
    }
    boolean usesProxy = client.proxy().isEmpty();
    return exchange(
        url,
        timeout,
        () -> new UrlConnectionPost(target, usesProxy, timeout).send(headers, body, most));
  }

  private Response exchange(URI url, Duration timeout, Callable<Response> exchange)
      throws RpcException {
    try {
      // On another thread, so that the timeout and close() also end a lookup of the host.
      return await(threads.submit(exchange), timeout);
    } catch (CancellationException | RejectedExecutionException _) {
      throw closed();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw closed();
    } catch (TimeoutException _) {
      throw new RpcException("no response within " + timeout.toMillis() + " ms", Kind.TIMEOUT);
    } catch (ExecutionException e) {
      throw closed ? closed() : describe(e.getCause() == null ? e : e.getCause(), url);
    }
  }

  private <T> T await(Future<T> response, Duration timeout)
      throws InterruptedException, ExecutionException, TimeoutException {
    pending.add(response);
    try {
      if (closed) {
        throw new CancellationException();
      }
      return response.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    } finally {
      pending.remove(response);
      response.cancel(true);
    }
  }

  private static RpcException describe(Throwable failure, URI url) {
    if (failure instanceof ConnectException
        || failure instanceof HttpConnectTimeoutException
        || failure instanceof UnknownHostException) {
      return new RpcException("cannot connect", Kind.UNREACHABLE);
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof RpcException known) {
        return known;
      }
    }
    // If the connection closes within the first line, the JDK quotes it in a plain IOException.
    if (failure instanceof ProtocolException || BINARY.matcher(failure.toString()).find()) {
      return new RpcException("the response is not HTTP", Kind.NOT_HTTP);
    }
    // The JDK quotes an invalid response header, which may repeat the URL.
    String text = new UrlSecrets(url).hide(FailureText.describe(failure));
    return new RpcException("the connection failed: " + Json.excerpt(text), Kind.LOST);
  }

  private static RpcException closed() {
    return new RpcException("the connection is closed");
  }

  /** Aborts all requests and stops the client's threads. */
  @Override
  public void close() {
    closed = true;
    pending.forEach(response -> response.cancel(true));
    client.shutdownNow();
    own.end(List.of(threads));
    try {
      client.awaitTermination(END_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}

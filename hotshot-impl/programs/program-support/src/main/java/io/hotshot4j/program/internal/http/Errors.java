package io.hotshot4j.program.internal.http;

import io.javalin.config.RouterConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.ee10.servlet.ServletContextResponse;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns every failure of an HTTP request into a JSON response {@code {status, code, message}}.
 * Internal causes appear only in the log.
 */
public final class Errors {
  private static final Logger LOG = LoggerFactory.getLogger(Errors.class);

  private Errors() {}

  /** Registers the exception handlers that turn any route's failure into a JSON error response. */
  public static void register(RoutesConfig routes) {
    routes.exception(ApiError.class, (error, context) -> answer(context, error));
    routes.exception(
        HttpResponseException.class,
        (e, c) -> {
          if (e.getStatus() == 405) {
            c.header("Allow", allowed(e));
          }
          answer(c, ofRouting(e, c));
        });
    routes.exception(EOFException.class, (_, c) -> answer(c, incomplete()));
    routes.exception(
        IOException.class,
        (e, c) -> {
          LOG.debug("connection lost while responding to {}", c.path(), e);
          answer(c, incomplete());
        });
    // A bug must not take the server down, and the client learns no details of it.
    routes.exception(
        Exception.class,
        (e, c) -> {
          log(c.method().name(), c.path(), e);
          answer(c, internal());
        });
  }

  /**
   * Registers a handler that logs an {@link Error}, such as running out of memory, and responds
   * with 500. Javalin passes errors to no exception handler. Its module does not export the error
   * handler's interface, so only a dynamic proxy can implement that.
   */
  static void registerFatal(RouterConfig router) {
    ClassLoader loader = RouterConfig.class.getClassLoader();
    InvocationHandler handle =
        (_, _, arguments) -> {
          fatal((HttpServletResponse) arguments[0], (Error) arguments[1]);
          return null;
        };
    try {
      Class<?> type = loader.loadClass("io.javalin.router.exception.JavaLangErrorHandler");
      RouterConfig.class
          .getMethod("javaLangErrorHandler", type)
          .invoke(router, Proxy.newProxyInstance(loader, new Class<?>[] {type}, handle));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Javalin is not supported", e);
    }
  }

  private static void fatal(HttpServletResponse response, Error error) {
    if (response.isCommitted()) {
      cutOff(response);
    } else {
      response.resetBuffer();
      response.setStatus(500);
      response.setContentType("application/json");
      writePlain(response, Json.bytes(internal().body()));
    }
    Request request = ServletContextResponse.getServletContextResponse(response).getRequest();
    log(request.getMethod(), request.getHttpURI().getPath(), error);
  }

  static void log(String method, String path, Throwable failure) {
    LOG.error(
        "request {} {} failed. Please report this bug with the stack trace",
        method,
        ApiError.echo(path),
        failure);
  }

  /**
   * Calls a Jetty handler. As Jetty itself would, responds with 404 if the handler declines the
   * request, and fails the callback if it throws.
   */
  static void pass(Handler handler, Request request, Response response, Callback callback) {
    try {
      if (!handler.handle(request, response, callback)) {
        Response.writeError(request, response, callback, 404);
      }
    } catch (Exception | Error e) {
      // Failure policy: as if the server had called the handler itself.
      callback.failed(e);
    }
  }

  /**
   * Returns the raw bytes of an HTTP error response with {@code Connection: close}, to write to a
   * connection on which no request has been parsed.
   */
  static byte[] closingResponse(String statusAndHeaders, ApiError error) {
    byte[] body = Json.bytes(error.body());
    String head =
        "HTTP/1.1 "
            + statusAndHeaders
            + "\r\nContent-Type: application/json\r\nContent-Length: "
            + body.length
            + "\r\nConnection: close\r\n\r\n";
    return (head + new String(body, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
  }

  static ApiError busy() {
    return ApiError.unavailable("busy", "too many requests are in progress; try again later");
  }

  /** Returns whether a status is temporary, so that its response gets {@code Retry-After}. */
  static boolean isTemporary(int status) {
    return status == 429 || status == 503;
  }

  static ApiError internal() {
    return ApiError.of(500, "internal", "internal error; see the node's log");
  }

  private static ApiError ofRouting(HttpResponseException e, Context context) {
    String request = context.method() + " " + ApiError.echo(context.path());
    return switch (e.getStatus()) {
      case 404 -> ApiError.notFound("unknown_route", "no route matches " + request);
      case 405 ->
          ApiError.of(
              405,
              "method_not_allowed",
              request + " is not allowed; this route accepts " + allowed(e));
      case 413 -> ApiError.tooLarge("the request body is too large");
      default -> ApiError.of(e.getStatus(), "http_" + e.getStatus(), request + " was rejected");
    };
  }

  private static String allowed(HttpResponseException e) {
    return e.getDetails().getOrDefault("availableMethods", "");
  }

  static ApiError incomplete() {
    return ApiError.badRequest("incomplete_body", "the request body is incomplete");
  }

  /** Sends an error in place of the handler's output, or aborts a response that has begun. */
  public static void answer(Context context, ApiError error) {
    HttpServletResponse response = context.res();
    if (response.isCommitted()) {
      cutOff(response);
      return;
    }
    response.resetBuffer();
    ApiError.ErrorBody body = error.body();
    context.status(body.status());
    context.contentType("application/json");
    if (isTemporary(body.status()) && !response.containsHeader("Retry-After")) {
      context.header("Retry-After", "1");
    }
    if (endsConnection(body.status())) {
      context.header("Connection", "close");
    }
    if (response.getHeader("Content-Encoding") == null) {
      context.result(Json.bytes(body));
    } else {
      writePlain(response, Json.bytes(body));
    }
  }

  /** Returns whether a status closes the connection, as the remaining body is not worth reading. */
  static boolean endsConnection(int status) {
    return status == 408 || status == 413 || status == 415;
  }

  /** Writes an uncompressed body, bypassing the compression that the failed response has begun. */
  private static void writePlain(HttpServletResponse response, byte[] body) {
    response.setHeader("Content-Encoding", null);
    try (OutputStream out = response.getOutputStream()) {
      out.write(body);
    } catch (IOException e) {
      LOG.debug("connection lost while sending an error response", e);
    }
  }

  /** Aborts the connection, so that the client does not take a partial response as complete. */
  private static void cutOff(HttpServletResponse response) {
    ProxySafety.abort(
        ServletContextResponse.getServletContextResponse(response)
            .getRequest()
            .getConnectionMetaData()
            .getConnection()
            .getEndPoint());
  }
}

package io.hotshot4j.server.internal.api;

import io.hotshot4j.program.internal.http.PageOrigins;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Serves the rollup's web page. Files are read for each request, so edits show at once. */
record StaticPage(Source files, PageOrigins origins) {
  /**
   * The content types by extension. No other file is served, in case the directory also holds keys
   * or settings.
   */
  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          "text/html; charset=utf-8",
          "js",
          "text/javascript; charset=utf-8",
          "mjs",
          "text/javascript; charset=utf-8",
          "css",
          "text/css; charset=utf-8",
          "svg",
          "image/svg+xml",
          "png",
          "image/png",
          "jpg",
          "image/jpeg",
          "ico",
          "image/x-icon",
          "woff2",
          "font/woff2");

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self'"
          + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; connect-src 'self' ";

  /** Opens the file at a path that starts with a slash, or returns null if there is none. */
  interface Source {
    @Nullable InputStream open(String path) throws IOException;
  }

  static Source in(Path directory) {
    return path -> {
      Path file = directory.resolve("." + path);
      return Files.isRegularFile(file) && file.toRealPath().startsWith(directory.toRealPath())
          ? Files.newInputStream(file)
          : null;
    };
  }

  /** Returns the content type of the file at a path, or null if it must not be published. */
  static @Nullable String typeOf(String path) {
    return path.matches("/[\\w./-]{1,255}") && !path.contains("/.")
        ? TYPES.get(path.substring(path.lastIndexOf('.') + 1))
        : null;
  }

  void serve(Context context) throws IOException {
    String path = context.path().endsWith("/") ? context.path() + "index.html" : context.path();
    String type = typeOf(path);
    if (type == null) {
      throw new NotFoundResponse();
    }
    try (InputStream file = files.open(path)) {
      if (file == null) {
        throw new NotFoundResponse();
      }
      context
          .header(
              "Content-Security-Policy",
              (POLICY + String.join(" ", new TreeSet<>(origins.allowed()))).strip())
          .header("X-Content-Type-Options", "nosniff")
          .header("Referrer-Policy", "no-referrer")
          .contentType(type);
      file.transferTo(context.outputStream());
    }
  }
}

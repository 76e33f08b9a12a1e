package io.hotshot4j.program.internal.http;

import io.javalin.http.Context;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The origins whose web pages may read the HTTP API in a visitor's browser (CORS). This does not
 * let them submit transactions.
 *
 * @param allowed such as {@code https://explorer.example}, in lower case; or an asterisk for all
 */
public record PageOrigins(Set<String> allowed) {
  /** Allows no other origin, so only pages that the node serves itself may read the API. */
  public static final PageOrigins OWN = new PageOrigins(Set.of());

  private static final String ANY = "*";
  private static final String ORIGIN = "https?://([a-z0-9._-]+|\\[[0-9a-f:.]+])(:[0-9]{1,5})?";

  /** Copies the set. */
  public PageOrigins {
    allowed = Set.copyOf(allowed);
  }

  /**
   * Reads origins with commas between them, or an asterisk.
   *
   * @throws IllegalArgumentException if one of them is something else
   */
  public static PageOrigins parse(String text) {
    Set<String> origins = new TreeSet<>();
    for (String each : List.of(text.split(",", -1))) {
      String origin = each.trim().toLowerCase(Locale.ROOT);
      if (!origin.equals(ANY) && !origin.matches(ORIGIN)) {
        throw new IllegalArgumentException("'" + each.trim() + "' is not an origin");
      }
      origins.add(origin);
    }
    return new PageOrigins(origins);
  }

  public boolean allow(@Nullable String origin) {
    return origin != null
        && (allowed.contains(ANY) || allowed.contains(origin.toLowerCase(Locale.ROOT)));
  }

  /** Sets the CORS headers that let an allowed page read the response. */
  public void answer(Context context) {
    answer(context.method().name().matches("GET|HEAD"), context.header("Origin"), context::header);
  }

  /**
   * Sets a response's CORS headers through {@code headers}. An allowed origin gets access only if
   * {@code reads} is true, which means that the method is {@code GET} or {@code HEAD}.
   */
  public void answer(boolean reads, @Nullable String origin, BiConsumer<String, String> headers) {
    if (allowed.isEmpty()) {
      return;
    }
    if (allowed.contains(ANY)) {
      // Even without an Origin header: a cache may give this response to a page later.
      if (reads) {
        headers.accept("Access-Control-Allow-Origin", ANY);
      }
      return;
    }
    headers.accept("Vary", "Accept-Encoding, Origin");
    if (origin != null && reads && allow(origin)) {
      headers.accept("Access-Control-Allow-Origin", origin);
    }
  }
}

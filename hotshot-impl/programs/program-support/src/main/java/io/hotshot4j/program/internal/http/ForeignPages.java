package io.hotshot4j.program.internal.http;

import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps web pages of other origins from using the API through a visitor's browser. Before a page
 * sends JSON or binary data to another origin, the browser makes a preflight request ({@code
 * OPTIONS}), which this server does not allow. Plain text and forms need no preflight, but are
 * recognized by {@code Sec-Fetch-Site} or {@code Origin}, which no page can change and other
 * programs do not send.
 */
public final class ForeignPages {
  private static final Set<String> ASKED_FOR =
      Set.of("application/json", "application/octet-stream");

  private ForeignPages() {}

  /**
   * Refuses a cross-origin request that a browser has sent without a preflight.
   *
   * @param mediaType the type of its body, in lower case; empty if it has none
   */
  public static void refuse(Exchange exchange, String mediaType) {
    if (!ASKED_FOR.contains(mediaType) && isForeign(exchange::header)) {
      throw ApiError.of(
          403, "foreign_page", "a web page from another origin may not submit transactions");
    }
  }

  /**
   * Returns whether a request comes from a web page of another origin.
   *
   * @param headers returns the value of a request header, or null
   */
  public static boolean isForeign(Function<String, @Nullable String> headers) {
    @Nullable String site = headers.apply("Sec-Fetch-Site");
    if (site != null) {
      return !site.equals("same-origin") && !site.equals("none");
    }
    // Browsers omit Sec-Fetch-Site unless the server uses TLS or is on loopback.
    @Nullable String origin = headers.apply("Origin");
    @Nullable String host = headers.apply("Host");
    return origin != null && (host == null || !authority(origin).equals(authority(host)));
  }

  /** Returns the host and port of an origin, without a default port. */
  private static String authority(String text) {
    return text.toLowerCase(Locale.ROOT)
        .replaceFirst("^https?://", "")
        .replaceFirst(":(80|443)$", "");
  }
}

package io.hotshot4j.client;

import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats the URLs of nodes for messages and logs. */
final class NodeUrls {
  /**
   * Splits a URL into scheme, host and the rest. It does not match if the rest has an {@code @},
   * which may end a password that contains a delimiter.
   */
  private static final Pattern PARTS =
      Pattern.compile("(?<scheme>[\\w+.-]+://)?(?:[^/?#]*@)?(?<host>[^/?#@]*)(?<rest>[/?#][^@]*)?");

  private NodeUrls() {}

  /**
   * Returns a URL's scheme, host and port, for messages. It omits the other parts, which may hold a
   * password or an API key.
   */
  static String shown(URI node) {
    Matcher parts = PARTS.matcher(String.valueOf(node));
    if (!parts.matches()) {
      return "...";
    }
    String scheme = parts.group("scheme");
    String rest = parts.group("rest");
    return (scheme == null ? "" : scheme)
        + parts.group("host")
        + (rest == null ? "" : rest.length() == 1 ? rest : rest.charAt(0) + "...");
  }
}

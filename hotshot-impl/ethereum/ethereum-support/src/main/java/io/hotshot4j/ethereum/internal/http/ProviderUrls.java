package io.hotshot4j.ethereum.internal.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses the URLs of Ethereum JSON-RPC providers. Error messages quote no part of a URL, because it
 * may hold an API key.
 */
public final class ProviderUrls {
  /**
   * Matches a comma between two URLs. A comma before a plain word is part of a URL, as in {@code
   * ?hints=hash,logs}.
   */
  private static final Pattern SEPARATOR = Pattern.compile(",(?![\\w=&-]+\\s*(,|$))");

  private static final Pattern SECOND_URL = Pattern.compile("(?i)[^=/](https?|wss?)://");

  /**
   * Splits a URL's authority into user, host and port. {@link URI} does not do so if the host has
   * an underscore, as those of containers often do.
   */
  private static final Pattern AUTHORITY =
      Pattern.compile(
          "(?:(?<user>.*)@)?(?<server>(?:\\w[\\w.-]*|\\[[^]]+])(?::(?<port>\\d{1,5}))?):?");

  private static final String LIST = "providers:?urls=";
  private static final int MAX_PORT = 65_535;

  private ProviderUrls() {}

  /**
   * Validates provider URLs with {@link #parse}, and returns them without duplicates. Each element
   * may itself hold several URLs.
   */
  public static List<URI> of(List<URI> urls) {
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("at least one L1 provider is required");
    }
    return urls.stream()
        .flatMap(url -> parse(Objects.toString(url, "")).stream())
        .distinct()
        .toList();
  }

  /** Packs several URLs into one, for a single URI parameter. Only this class can unpack it. */
  public static URI join(List<URI> urls) {
    // URLs with commas between them are not always a URI, for example with IPv6 addresses.
    String list = urls.stream().map(URI::toString).collect(Collectors.joining(","));
    return urls.size() == 1
        ? urls.getFirst()
        : URI.create(LIST + URLEncoder.encode(list, StandardCharsets.UTF_8));
  }

  /**
   * Parses one URL, or several with commas between them.
   *
   * @throws IllegalArgumentException if one is not an HTTP or HTTPS URL
   */
  public static List<URI> parse(String list) {
    String plain =
        list.startsWith(LIST)
            ? URLDecoder.decode(list.substring(LIST.length()), StandardCharsets.UTF_8)
            : list;
    String[] texts = SEPARATOR.split(plain.strip().replaceFirst(",$", ""), -1);
    List<URI> urls = new ArrayList<>();
    for (String text : texts) {
      String name =
          texts.length == 1
              ? "the L1 provider's URL"
              : "the URL of L1 provider " + (urls.size() + 1);
      urls.add(
          url(text.strip())
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      name
                          + " must start with http:// or https:// and name a valid host;"
                          + " separate URLs with commas, and percent-encode"
                          + " special characters in a password or key")));
    }
    return List.copyOf(urls);
  }

  private static Optional<URI> url(String text) {
    try {
      return Optional.of(new URI(text))
          .filter(url -> isHttp(url) && !SECOND_URL.matcher(text).find());
    } catch (URISyntaxException _) {
      return Optional.empty();
    }
  }

  static boolean isHttp(URI url) {
    return String.valueOf(url.getScheme()).matches("(?i)https?")
        && server(url).isPresent()
        && part(url, "port").map(Integer::parseInt).orElse(0) <= MAX_PORT;
  }

  /** Returns a URL's {@code host[:port]}, or empty if its authority is malformed. */
  static Optional<String> server(URI url) {
    return part(url, "server");
  }

  /** Returns a URL's decoded {@code user:password}, or empty if it has no user info. */
  static Optional<String> credentials(URI url) {
    return part(url, "user")
        .map(raw -> raw.contains(":") ? raw : raw + ":")
        .map(raw -> URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.UTF_8));
  }

  /** Returns a URL's credentials in Base64 for HTTP basic authentication, if it has any. */
  static Optional<String> basicToken(URI url) {
    return credentials(url)
        .map(text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
  }

  static URI withoutCredentials(URI url) {
    return URI.create(url.toString().replaceFirst("^(\\w+://)[^/?#]*@", "$1"));
  }

  private static Optional<String> part(URI url, String name) {
    return Optional.ofNullable(url.getRawAuthority())
        .map(AUTHORITY::matcher)
        .filter(Matcher::matches)
        .map(parts -> parts.group(name));
  }
}

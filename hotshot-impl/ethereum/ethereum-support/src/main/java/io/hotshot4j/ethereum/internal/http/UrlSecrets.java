package io.hotshot4j.ethereum.internal.http;

import java.net.URI;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Redacts the secret parts of a URL, which are all but its scheme, host and port, from text that a
 * server returns.
 */
final class UrlSecrets {
  /**
   * The length from which a part of the URL is redacted wherever it occurs. A shorter part, such as
   * "v2", is redacted only as a whole word, because it also occurs inside ordinary words.
   */
  private static final int DISTINCTIVE = 8;

  private final URI origin;
  private final Pattern secret;

  UrlSecrets(URI url) {
    origin =
        URI.create(
            Objects.requireNonNullElse(url.getScheme(), "http")
                + "://"
                + ProviderUrls.server(url).orElse("invalid-host"));
    String parts =
        Stream.of(
                url.getHost() == null ? url.getRawSchemeSpecificPart() : url.getRawUserInfo(),
                ProviderUrls.credentials(url).orElse(null),
                ProviderUrls.basicToken(url).orElse(null),
                url.getRawPath(),
                url.getPath(),
                url.getRawQuery(),
                url.getQuery(),
                url.getRawFragment())
            .filter(Objects::nonNull)
            .flatMap(part -> Stream.of(part.split("[/:&=@?]")))
            .filter(part -> !part.isEmpty())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(UrlSecrets::pattern)
            .collect(Collectors.joining("|"));
    secret = Pattern.compile(parts.isEmpty() ? "(?!)" : parts, Pattern.CASE_INSENSITIVE);
  }

  private static String pattern(String part) {
    String literal = Pattern.quote(part);
    return part.length() < DISTINCTIVE ? "(?<!\\w)" + literal + "(?!\\w)" : literal;
  }

  URI origin() {
    return origin;
  }

  String hide(String text) {
    return secret.matcher(text).replaceAll("...");
  }
}

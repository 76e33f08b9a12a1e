package io.hotshot4j.program.internal.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes secrets from URLs before they are printed. It works on text, because a URL that cannot be
 * parsed is the one most likely to be quoted in an error message.
 */
public final class Urls {
  private static final String HIDDEN = "...";

  /** Matches a scheme. It accepts a single slash, as in a URL that was converted to a path. */
  private static final Pattern SCHEME = Pattern.compile("[A-Za-z][\\w+.:-]{1,40}:/{1,2}");

  private static final Pattern NEXT_URL = Pattern.compile(",(?=\\s*[A-Za-z][\\w+.-]{1,40}://)");

  /** A quoted value, which may contain spaces and quotes, or else a word. */
  private static final Pattern VALUE =
      Pattern.compile("(?<=(?:^|\\s)').*?(?='(?:[;,:)]?(?:\\s|$)))|(?!')\\S+");

  /**
   * Matches text that has no scheme, but looks like a URL because it contains {@code
   * user:password@} or a query parameter.
   */
  private static final Pattern BARE = Pattern.compile("^[^\\s:]*:.*@|^[^\\s?]*\\?[^\\s=]*=");

  /**
   * Matches a query with only a user name, such as {@code ?user=name}. It is not hidden, because it
   * is no secret and error messages recommend that form.
   */
  private static final Pattern USER = Pattern.compile("\\?user=\\w*[,;:.]?");

  private Urls() {}

  /**
   * Reduces a URL, or a comma-separated list of them, to scheme, host and port. Use it for values
   * that are known to be URLs: some providers put an API key in the path. Other values are returned
   * unchanged.
   */
  public static String origins(String urls) {
    // A comma in a query does not start another URL.
    int query = indexOfAny(urls, "?#");
    String[] list = NEXT_URL.split(urls.substring(0, query), -1);
    list[list.length - 1] += urls.substring(query);
    return Stream.of(list).map(url -> hide(url, "/?#")).collect(Collectors.joining(","));
  }

  /** Removes user information, query and fragment from every URL in a message. */
  public static String redact(String message) {
    return VALUE
        .matcher(message)
        .replaceAll(value -> Matcher.quoteReplacement(hide(value.group(), "?#")));
  }

  /** Hides the user information, and everything after the first of the delimiters. */
  private static String hide(String url, String delimiters) {
    Matcher scheme = SCHEME.matcher(url);
    boolean hasScheme = scheme.find() && indexOfAny(url, "?@") >= scheme.end();
    if (!hasScheme && !BARE.matcher(url).find()) {
      return url;
    }
    String start = hasScheme ? url.substring(0, scheme.end()) : "";
    String rest = url.substring(start.length());
    int at = rest.lastIndexOf('@');
    if (at > indexOfAny(rest, delimiters)) {
      // Either a password contains a delimiter or a parameter contains an @. Both sides may be
      // secret.
      return start + HIDDEN;
    }
    String place = rest.substring(at + 1);
    int end = indexOfAny(place, delimiters);
    return end + 1 >= place.length() || USER.matcher(place.substring(end)).matches()
        ? start + place
        : start + place.substring(0, end + 1) + HIDDEN;
  }

  /**
   * Returns the index of the first of the characters in the text, or its length if there is none.
   */
  private static int indexOfAny(String text, String characters) {
    int index = 0;
    while (index < text.length() && characters.indexOf(text.charAt(index)) < 0) {
      index++;
    }
    return index;
  }
}

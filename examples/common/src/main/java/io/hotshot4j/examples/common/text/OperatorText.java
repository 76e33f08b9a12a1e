package io.hotshot4j.examples.common.text;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Rewrites the libraries' messages for the operator of a program. They are written for embedders,
 * so they name Java methods and classes where an operator needs an option or plain words.
 */
public final class OperatorText {
  /** Replaces what matches. The marker is part of every match, and spares most lines the search. */
  private record Rule(String marker, Pattern pattern, String replacement) {
    static Rule of(String phrase, String replacement) {
      return new Rule(phrase, Pattern.compile(phrase, Pattern.LITERAL), replacement);
    }

    static Rule of(String marker, String pattern, String replacement) {
      return new Rule(marker, Pattern.compile(pattern), replacement);
    }

    String applyTo(String text) {
      return text.contains(marker) ? pattern.matcher(text).replaceAll(replacement) : text;
    }
  }

  private static final List<Rule> RULES =
      List.of(
          Rule.of(" (in NodeOptions, the option is StartMode.FOUNDING)", ""),
          Rule.of("StartMode.", "StartMode\\.\\w+, or (?=--)", ""),
          Rule.of("StartMode.REJOINING", "--rejoin"),
          Rule.of(
              "in rejoin mode",
              "once with --rejoin (--force-rejoin if the others are not a quorum)"),
          Rule.of("with a declared first start", "with --first-start"),
          Rule.of("with a forced rejoin", "with --force-rejoin"),
          Rule.of("Rejoin without force", "Use --rejoin instead of --force-rejoin"),
          Rule.of("Do not force the next start", "Remove --force-rejoin before the next start"),
          Rule.of("below the checkpoint at", "below --checkpoint, which is at"),
          Rule.of(" or NodeOptions.withRetainedBlocks", ""),
          Rule.of(
              "uses only loopback",
              "until it has a route to \\S+",
              "$0; check the name, or set --peer-host"),
          Rule.of(", or gasPerDay", ""),
          Rule.of(", or maxGasPrice", ""),
          Rule.of(", which maxSnapshotBytes raises", ""),
          // The application of these programs is the query database, and any execution client.
          Rule.of("the application is not ready: ", ""),
          Rule.of(
              "application failed in ", "The application failed in \\w+", "The node cannot start"),
          Rule.of("the stage that", "the stage that (the application's \\w+) returned", "$1"),
          callback("build", "building a block"),
          callback("validate\\w*", "validating a block"),
          callback("onDecide\\w*|onPayload", "applying a decided block"),
          callback("onStart|stateCommitmentAtStart", "loading the stored state"),
          callback("\\w+", "a step of the node"),
          Rule.of(
              "check what the application waits for",
              "check the disk, the query database and any execution client"),
          Rule.of("listens there", "client is unavailable: .*listens there", "$0 (--engine-url)"),
          Rule.of("listens there", "cannot relay transactions: .*listens there", "$0 (--eth-url)"),
          Rule.of("the same JWT secret", "$0 (--jwt-secret)"),
          Rule.of("this is not the Engine API's port", "--eth-url is not the Engine API's port"));

  /** Those of {@code java.lang} are defects, and a report of one needs its name. */
  private static final Pattern EXCEPTION =
      Pattern.compile(
          "(?<![\\w.$/])(?!java\\.lang\\.)(?:[a-z]\\w*\\.)*(?:\\w+\\$)?([A-Z]\\w*)Exception(: |(?![\\w$]|\\.[\\w<]))");

  /** The message of these is only a path or a name. */
  private static final Set<String> NAME_SAYS_WHY =
      Set.of(
          "AccessDenied",
          "DirectoryNotEmpty",
          "FileAlreadyExists",
          "NoSuchFile",
          "NotDirectory",
          "UnknownHost");

  private OperatorText() {}

  private static Rule callback(String methods, String work) {
    return Rule.of(
        "the application's ", "the application's (?:" + methods + ")(?= has not )", work);
  }

  /** Returns a message in the programs' own terms. */
  public static String of(String message) {
    String text = message;
    for (Rule rule : RULES) {
      text = rule.applyTo(text);
    }
    return text.contains("Exception")
        ? EXCEPTION.matcher(text).replaceAll(OperatorText::inWords)
        : text;
  }

  private static String inWords(MatchResult exception) {
    String name = exception.group(1);
    String words = name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    if (exception.group(2).isEmpty()) {
      return words + " error";
    }
    return NAME_SAYS_WHY.contains(name) ? words + ": " : "";
  }
}

package io.hotshot4j.support.internal.text;

/** Formats failures for the log and for status pages. */
public final class Problems {
  private static final int MAX_LENGTH = 1000;

  private Problems() {}

  /** Returns one line of limited length. A refused connection has no message of its own. */
  public static String text(Exception failure) {
    String message = failure.getMessage();
    String text = message == null ? failure.getClass().getSimpleName() : message;
    String cut = text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "..." : text;
    return cut.replaceAll("\\p{Cntrl}", " ");
  }

  /** Compares problems without their numbers: prices, balances and heights change all the time. */
  public static boolean isSame(String one, String other) {
    return one.replaceAll("\\d+", "").equals(other.replaceAll("\\d+", ""));
  }
}

package io.hotshot4j.examples.sequencer.verify;

/**
 * The result of verifying the proof in a downloaded API response.
 *
 * @param text the proven statement, or the reason for the failure
 */
public record Verdict(boolean proven, String text) {
  static Verdict no(String reason) {
    return new Verdict(false, reason);
  }

  static Verdict yes(String what) {
    return new Verdict(true, what);
  }
}

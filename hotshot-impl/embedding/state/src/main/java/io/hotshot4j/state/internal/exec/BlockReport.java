package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes and compares reports of a block's execution. A report is printable ASCII in lines of
 * limited length, which are written and read one at a time.
 */
public final class BlockReport {
  private static final String TITLE = "report of block ";
  private static final String STEP = "step ";
  private static final String RESULT = "  result ";
  private static final String END = "end: ";

  /** Longer data is cut off and identified by its hash. */
  private static final int SHOWN_BYTES = 512;

  private static final int MAX_LINE = 16 * SHOWN_BYTES;

  private final PrintWriter out;
  private int stepsWritten;
  private int stepsOfAttempt;

  public BlockReport(OutputStream to, Block block) {
    out = new PrintWriter(to, false, StandardCharsets.US_ASCII);
    line(TITLE + block.height() + ", " + block.commitment());
    line("the network has the state " + block.header().stateCommitment());
  }

  /** Begins an attempt to execute the block. One after a stack overflow adds only its new steps. */
  void beginAttempt() {
    stepsOfAttempt = 0;
  }

  /**
   * Adds a hook, L1 message or call that has ended, with the writes that it has kept.
   *
   * @param withOutputs whether the commitment covers its events and its encoded result
   */
  void step(
      Object what,
      @Nullable Transaction call,
      CallResult<?> result,
      SortedMap<Bytes, Optional<Bytes>> writes,
      boolean withOutputs) {
    if (++stepsOfAttempt <= stepsWritten) {
      return;
    }
    line(STEP + ++stepsWritten + ": " + what + (call == null ? "" : " " + quote(call.bytes())));
    line(RESULT + text(result.reason() != null ? result.reason() : result.result()));
    writes.forEach((key, value) -> {
      KeySpace space = KeySpace.values()[key.get(0)];
      String where =
          (space == KeySpace.APPLICATION ? "" : space + " ")
              + quote(key.slice(1, key.length() - 1));
      line(value.map(it -> "  put " + where + " = " + quote(it)).orElse("  delete " + where));
    });
    if (withOutputs) {
      result.events().forEach(it -> line("  event " + text(it.type()) + " = " + quote(it.data())));
      if (!result.encoded().isEmpty()) {
        line("  declared result " + quote(result.encoded()));
      }
    }
    line("  status " + result.status());
  }

  /** Writes the last line, with the computed state or the reason why there is none. */
  public void end(String outcome) throws IOException {
    line(END + text(outcome));
    if (out.checkError()) {
      throw new IOException("check the free space");
    }
  }

  private void line(String text) {
    out.print(text + "\n");
  }

  private static String text(@Nullable Object value) {
    try {
      return quote(
          value instanceof byte[] array
              ? Bytes.wrap(array)
              : value instanceof Bytes bytes ? bytes : Bytes.ofUtf8(String.valueOf(value)));
    } catch (RuntimeException | StackOverflowError _) {
      // Failure policy: a result's toString must not change the execution that is reported.
      return "without a text";
    }
  }

  private static String quote(Bytes data) {
    StringBuilder text = new StringBuilder("\"");
    for (int i = 0; i < Math.min(data.length(), SHOWN_BYTES); i++) {
      byte each = data.get(i);
      boolean isPlain = each >= ' ' && each <= '~' && each != '\\';
      text.append(isPlain ? Character.toString(each) : "\\x" + HexFormat.of().toHexDigits(each));
    }
    return data.length() <= SHOWN_BYTES
        ? text + "\""
        : text
            + "\"... ("
            + data.length()
            + " bytes, SHA-256 "
            + new CanonicalWriter(data.length()).raw(data).sha256()
            + ")";
  }

  /** Implements {@link io.hotshot4j.state.StateReplay#compare}. */
  public static Optional<String> compare(Path one, Path other) {
    try (InputStream left = new BufferedInputStream(Files.newInputStream(one));
        InputStream right = new BufferedInputStream(Files.newInputStream(other))) {
      String a = line(left, one, TITLE);
      String b = line(right, other, TITLE);
      if (!a.equals(b)) {
        throw new HotShotException(
            "the reports are of different blocks: %s is the %s, and %s the %s"
                .formatted(one, a, other, b));
      }
      String step = "";
      String results = "";
      Optional<String> harmless = Optional.empty();
      while (!a.startsWith(END)) {
        a = line(left, one, "");
        b = line(right, other, "");
        String both = "\n%s: %s\n%s: %s".formatted(one, a.strip(), other, b.strip());
        if (a.startsWith(RESULT) && b.startsWith(RESULT)) {
          // No commitment covers this text, which may differ between equal executions.
          results = a.equals(b) ? "" : both;
          if (harmless.isEmpty() && !results.isEmpty()) {
            harmless =
                Optional.of("the states are equal, but results differ, first in " + step + both);
          }
        } else if (!a.equals(b)) {
          boolean isInStep = a.startsWith(" ") || b.startsWith(" ");
          return Optional.of(
              isInStep
                  ? "the first difference is in " + step + both + results
                  : "the reports differ, but no call before has other writes" + both);
        } else if (a.startsWith(STEP)) {
          step = a;
        }
      }
      return harmless;
    } catch (IOException e) {
      throw new HotShotException(
          "cannot compare %s with %s: %s".formatted(one, other, FailureText.describe(e)), e);
    }
  }

  private static String line(InputStream in, Path file, String start) throws IOException {
    StringBuilder line = new StringBuilder();
    int next = in.read();
    for (; next >= ' ' && next <= '~' && line.length() < MAX_LINE; next = in.read()) {
      line.append((char) next);
    }
    if ((next == '\r' ? in.read() : next) != '\n' || !line.toString().startsWith(start)) {
      throw new HotShotException(file + " is not a complete report of a block");
    }
    return line.toString().replace("\\x22", "\""); // Earlier releases escape quotes.
  }
}

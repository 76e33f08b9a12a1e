package io.hotshot4j.node.internal;

import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Stores the consensus timing settings that the CDN server (the relay) last provided, for a start
 * without the server. A node can run without the file, so failures are only logged.
 */
public final class CdnTimingCacheFile {
  /** The name of the file in a home. */
  public static final String NAME = "timing.json";

  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(CdnTimingCacheFile.class);
  private static final int MAX_BYTES = 4096;
  private static final String FORMAT =
      """
      {
        "viewTimeout": "%s",
        "timeoutNumerator": %s,
        "timeoutDenominator": %s,
        "minProposeTime": "%s",
        "maxProposeTime": "%s",
        "minTransactions": %s,
        "roundStartDelay": "%s",
        "checksum": %s
      }
      """;

  private CdnTimingCacheFile() {}

  /** Returns the stored timing, unless the file is missing or damaged. */
  public static Optional<Timing> read(Path file) {
    try {
      return parse(file);
    } catch (IOException e) {
      LOG.get()
          .warn(
              "ignoring the stored timing in {}: {}. The next start with the CDN server"
                  + " rewrites the file; check the disk",
              file,
              e.getMessage());
      return Optional.empty();
    }
  }

  /** Like {@link #read}, but throws if the file is damaged. */
  public static Optional<Timing> parse(Path file) throws IOException {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    try {
      String text = TextFileDecoder.read(file, MAX_BYTES);
      Json root = Json.parse("the timing", text.getBytes(StandardCharsets.UTF_8));
      Timing timing =
          new Timing(
              duration(root, "viewTimeout"),
              new Ratio(count(root, "timeoutNumerator"), count(root, "timeoutDenominator")),
              duration(root, "minProposeTime"),
              duration(root, "maxProposeTime"),
              count(root, "minTransactions"),
              duration(root, "roundStartDelay"));
      // Accept a file without a checksum, because earlier releases wrote none.
      if (text.contains("\"checksum\"") && root.field("checksum").integer() != checksum(timing)) {
        throw new IOException("its checksum is wrong");
      }
      return Optional.of(timing);
    } catch (IllegalArgumentException | ArithmeticException | DateTimeParseException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Duration duration(Json root, String field) throws IOException {
    return Duration.parse(root.field(field).text());
  }

  private static int count(Json root, String field) throws IOException {
    return Math.toIntExact(root.field(field).integer());
  }

  private static long checksum(Timing timing) {
    CRC32C crc = new CRC32C();
    crc.update(format(timing, 0));
    return crc.getValue();
  }

  private static byte[] format(Timing timing, long checksum) {
    return FORMAT
        .formatted(
            timing.viewTimeout(),
            timing.timeoutRatio().numerator(),
            timing.timeoutRatio().denominator(),
            timing.minProposeTime(),
            timing.maxProposeTime(),
            timing.minTransactions(),
            timing.roundStartDelay(),
            checksum)
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Replaces the file durably. */
  public static void write(Path file, Timing timing) {
    try {
      DurableFiles.write(file, format(timing, checksum(timing)));
    } catch (IOException e) {
      LOG.get()
          .warn(
              "the next start may need the CDN server: cannot write {}: {}. Check the disk",
              file,
              FailureText.describe(e));
    }
  }
}

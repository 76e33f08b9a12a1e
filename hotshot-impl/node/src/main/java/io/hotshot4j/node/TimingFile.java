package io.hotshot4j.node;

import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the timing that the CDN server last provided, for a start without the server. A node can
 * run without the file, so failures are only logged.
 */
final class TimingFile {
  private static final Logger LOG = LoggerFactory.getLogger(TimingFile.class);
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
        "roundStartDelay": "%s"
      }
      """;

  private TimingFile() {}

  static Optional<Timing> read(Path file) {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    try {
      String text = UserText.read(file, MAX_BYTES);
      Json root = Json.parse("the timing", text.getBytes(StandardCharsets.UTF_8));
      return Optional.of(
          new Timing(
              duration(root, "viewTimeout"),
              new Ratio(count(root, "timeoutNumerator"), count(root, "timeoutDenominator")),
              duration(root, "minProposeTime"),
              duration(root, "maxProposeTime"),
              count(root, "minTransactions"),
              duration(root, "roundStartDelay")));
    } catch (IOException
        | IllegalArgumentException
        | ArithmeticException
        | DateTimeParseException e) {
      LOG.warn("ignoring the stored timing in {}: {}", file, e.getMessage());
      return Optional.empty();
    }
  }

  private static Duration duration(Json root, String field) throws IOException {
    return Duration.parse(root.field(field).text());
  }

  private static int count(Json root, String field) throws IOException {
    return Math.toIntExact(root.field(field).integer());
  }

  static void write(Path file, Timing timing) {
    try {
      DurableFiles.write(
          file,
          FORMAT
              .formatted(
                  timing.viewTimeout(),
                  timing.timeoutRatio().numerator(),
                  timing.timeoutRatio().denominator(),
                  timing.minProposeTime(),
                  timing.maxProposeTime(),
                  timing.minTransactions(),
                  timing.roundStartDelay())
              .getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      LOG.warn("the next start may need the CDN server: cannot write {}: {}", file, e + "");
    }
  }
}

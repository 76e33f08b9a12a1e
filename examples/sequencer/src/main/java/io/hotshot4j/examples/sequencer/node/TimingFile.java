package io.hotshot4j.examples.sequencer.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import io.hotshot4j.examples.common.text.StrictJson;
import io.hotshot4j.examples.sequencer.text.JsonFields;
import io.hotshot4j.support.internal.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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

  static Optional<Timing> read(StateDirectory state) {
    if (Files.notExists(state.timing())) {
      return Optional.empty();
    }
    try {
      String text = UserText.read(state.timing(), MAX_BYTES);
      JsonNode root = StrictJson.tree(text.getBytes(StandardCharsets.UTF_8));
      return Optional.of(
          new Timing(
              duration(root, "viewTimeout"),
              new Ratio(count(root, "timeoutNumerator"), count(root, "timeoutDenominator")),
              duration(root, "minProposeTime"),
              duration(root, "maxProposeTime"),
              count(root, "minTransactions"),
              duration(root, "roundStartDelay")));
    } catch (IOException | IllegalArgumentException | DateTimeParseException e) {
      LOG.warn("ignoring the stored timing in {}: {}", state.timing(), e.getMessage());
      return Optional.empty();
    }
  }

  private static Duration duration(JsonNode root, String field) {
    return Duration.parse(JsonFields.text(root, field));
  }

  private static int count(JsonNode root, String field) {
    return (int) JsonFields.number(root, field, 0, 1, Integer.MAX_VALUE);
  }

  static void write(StateDirectory state, Timing timing) {
    try {
      state.replace(
          state.timing(),
          FORMAT.formatted(
              timing.viewTimeout(),
              timing.timeoutRatio().numerator(),
              timing.timeoutRatio().denominator(),
              timing.minProposeTime(),
              timing.maxProposeTime(),
              timing.minTransactions(),
              timing.roundStartDelay()));
    } catch (SequencerException e) {
      LOG.warn("the next start may need the CDN server: {}", e.getMessage());
    }
  }
}

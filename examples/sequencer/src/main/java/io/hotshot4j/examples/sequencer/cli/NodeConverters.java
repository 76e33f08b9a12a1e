package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.Durations;
import io.hotshot4j.query.internal.db.Retention;
import io.hotshot4j.runtime.NodeBuilder;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parsers for the option values that only a sequencer has. */
final class NodeConverters {
  private NodeConverters() {}

  /** How long a thread may stay awake. */
  static final class Spin implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return Converters.duration(value, Duration.ZERO, NodeBuilder.LONGEST_SPIN_WAIT);
    }
  }

  /** The largest committee in which a member broadcasts its votes. */
  static final class BroadcastLimit implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int)
          Converters.number(value, NodeBuilder.DEFAULT_VOTE_BROADCAST_LIMIT, Integer.MAX_VALUE);
    }
  }

  /** Which blocks are kept. */
  static final class Kept implements ITypeConverter<Retention> {
    private static final long LEAST_BLOCKS = 1_000;
    private static final Duration LEAST_AGE = Duration.ofHours(1);

    @Override
    public Retention convert(String value) {
      String text = value.trim().toLowerCase(Locale.ROOT);
      if (text.equals("all")) {
        return Retention.ALL;
      }
      if (value.trim().matches("[0-9.]+\\s*M")) {
        throw new TypeConversionException(
            ("'%s' is ambiguous, because M could mean million, megabytes, months or minutes: write"
                    + " a block count such as 1000000, or a duration such as 30d, 12h or 90min")
                .formatted(value));
      }
      try {
        if (text.matches("[0-9]{1,18}")) {
          long blocks = Long.parseLong(text);
          if (blocks >= LEAST_BLOCKS) {
            return Retention.ofBlocks(blocks);
          }
        } else {
          Duration age =
              text.matches("[0-9]{1,9}d")
                  ? Duration.ofDays(Long.parseLong(text.substring(0, text.length() - 1)))
                  : Durations.parse(text);
          if (age.compareTo(LEAST_AGE) >= 0 && age.compareTo(Retention.FOR_EVER) < 0) {
            return Retention.ofAge(age);
          }
        }
      } catch (IllegalArgumentException e) {
        // Said below, with all that is allowed.
      }
      throw new TypeConversionException(
          ("'%s' is not 'all', a block count of at least %s, or a duration of at least 1h"
                  + " such as 30d or 12h; sizes and suffixes such as K are not supported")
              .formatted(value, LEAST_BLOCKS));
    }
  }
}

package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.NodeOptions;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The value of {@code --retain}, which says how many blocks a node keeps before it prunes them.
 *
 * @param blocks the number of recent blocks, or {@link NodeOptions#RETAIN_ALL} for any number
 * @param age the age of the oldest block, if that is the limit
 */
public record Retain(long blocks, Optional<Duration> age) {
  public static final Retain ALL = new Retain(NodeOptions.RETAIN_ALL, Optional.empty());

  public static final String HELP =
      "Blocks to retain, with their transactions: 'all', a number of recent blocks such as"
          + " 1000000 (at least 1000), or a duration such as 30d or 90min (at least 1h). Older blocks"
          + " are pruned from this node.";

  /** Parses {@code --retain}: {@code all}, a number of blocks or a duration. */
  public static final class Converter implements ITypeConverter<Retain> {
    private static final long MIN_BLOCKS = 1_000;
    private static final Duration MIN_AGE = Duration.ofHours(1);

    @Override
    public Retain convert(String value) {
      String text = value.trim().toLowerCase(Locale.ROOT);
      if (text.equals("all")) {
        return ALL;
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
          if (blocks >= MIN_BLOCKS) {
            return new Retain(blocks, Optional.empty());
          }
        } else {
          Duration age = NodeConverters.withDays(text);
          if (age.compareTo(MIN_AGE) >= 0 && age.compareTo(Duration.ofMillis(Long.MAX_VALUE)) < 0) {
            return new Retain(NodeOptions.RETAIN_ALL, Optional.of(age));
          }
        }
      } catch (IllegalArgumentException _) {
        // Reported below, with all that is allowed.
      }
      throw new TypeConversionException(
          ("'%s' is not 'all', a block count of at least %s, or a duration of at least 1h"
                  + " such as 30d or 12h; sizes and suffixes such as K are not supported")
              .formatted(value, MIN_BLOCKS));
    }
  }
}

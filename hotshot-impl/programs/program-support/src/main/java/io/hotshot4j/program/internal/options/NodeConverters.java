package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Durations;
import io.hotshot4j.runtime.NodeBuilder;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parsers for the option values about nodes and their network. */
public final class NodeConverters {
  private NodeConverters() {}

  /** How long a thread may busy-wait for the next message. */
  public static final class Spin implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return Converters.duration(value, Duration.ZERO, NodeBuilder.LONGEST_SPIN_WAIT);
    }
  }

  /** Parses the largest committee size at which a member sends its votes to all members. */
  public static final class BroadcastLimit implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int)
          Converters.number(value, NodeBuilder.DEFAULT_VOTE_BROADCAST_LIMIT, Integer.MAX_VALUE);
    }
  }

  /** Parses a {@link Checkpoint}: the height and hash of a block, such as an epoch's last. */
  public static final class ToCheckpoint implements ITypeConverter<Checkpoint> {
    @Override
    public Checkpoint convert(String value) {
      return Converters.parsed(value, Checkpoint::parse);
    }
  }

  /** A member's public key. */
  public static final class Key implements ITypeConverter<PublicKey> {
    @Override
    public PublicKey convert(String value) {
      try {
        return ChangeFile.parseKey(value.strip());
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }

  /** A member's public key and stake. */
  public static final class Stake implements ITypeConverter<Member> {
    @Override
    public Member convert(String value) {
      String[] parts = value.split("=", -1);
      if (parts.length != 2) {
        throw new TypeConversionException("'" + value + "' is not KEY=N, a public key and a stake");
      }
      if (parts[1].strip().equals("0")) {
        throw new TypeConversionException(
            "a stake must be at least 1; use --remove to remove a member");
      }
      return new Member(
          new Key().convert(parts[0]), Converters.number(parts[1], 1, Long.MAX_VALUE / 2));
    }
  }

  /** The limit on the size of a block, such as 8M or 8500K. */
  public static final class BlockSize implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      try {
        long bytes = new Converters.Size().convert(value);
        if (bytes >= 1 << 20 && bytes <= Genesis.MOST_BLOCK_BYTES) {
          return (int) bytes;
        }
      } catch (TypeConversionException _) {
        // Its message names another range.
      }
      throw new TypeConversionException("'" + value + "' is not a size from 1M to 16M, such as 8M");
    }
  }

  /** A protocol version that this release implements. */
  public static final class ProtocolVersion implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      long version = Converters.number(value, SigningDomain.FIRST_VERSION, Integer.MAX_VALUE);
      if (version > SigningDomain.highestVersion()) {
        throw new TypeConversionException(
            "version %d needs a newer release; the highest that this one implements is %d"
                .formatted(version, SigningDomain.highestVersion()));
      }
      return (int) version;
    }
  }

  /** A duration from a second to a year. */
  public static final class Lifetime implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return upToAYear(value, Duration.ofSeconds(1));
    }
  }

  /** A duration of up to a year. */
  public static final class Patience implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return upToAYear(value, Duration.ZERO);
    }
  }

  public static final class ToEpoch implements ITypeConverter<Epoch> {
    @Override
    public Epoch convert(String value) {
      if (!value.strip().matches("[1-9][0-9]{0,14}")) {
        throw new TypeConversionException(
            "'%s' is not an epoch: use a number from 1, as the command 'members status' prints it"
                .formatted(value));
      }
      return new Epoch(Long.parseLong(value.strip()));
    }
  }

  private static Duration upToAYear(String value, Duration least) {
    try {
      Duration duration = withDays(value.strip());
      if (duration.compareTo(least) >= 0 && duration.compareTo(Duration.ofDays(365)) <= 0) {
        return duration;
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new TypeConversionException(
        "'%s' is not a duration from %s to 365d, such as 30s, 10m, 12h or 7d"
            .formatted(value, Durations.format(least)));
  }

  /** Parses a duration, which may also be in days. */
  public static Duration withDays(String text) {
    return text.matches("[0-9]{1,9}d")
        ? Duration.ofDays(Long.parseLong(text.substring(0, text.length() - 1)))
        : Durations.parse(text);
  }
}

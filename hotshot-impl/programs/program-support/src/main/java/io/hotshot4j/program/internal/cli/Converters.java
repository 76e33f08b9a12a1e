package io.hotshot4j.program.internal.cli;

import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.http.ProviderUrls;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.text.Urls;
import io.hotshot4j.server.internal.log.LogOutput;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parsers for option values. Each error message states the allowed values. */
public final class Converters {
  private static final Duration LONGEST = Duration.ofHours(1);

  private Converters() {}

  /** A TCP port. */
  public static final class Port implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int) number(value, 1, 65_535);
    }
  }

  /**
   * Parses one L1 provider's URL, or a comma-separated list, into a single URI. {@link
   * ProviderUrls#of} splits it again.
   */
  public static final class Provider implements ITypeConverter<URI> {
    @Override
    public URI convert(String value) {
      return parsed(value, urls -> ProviderUrls.join(ProviderUrls.parse(urls)));
    }
  }

  /** The address of an HTTP server. */
  public static final class Http implements ITypeConverter<URI> {
    @Override
    public URI convert(String value) {
      // Hide the path, even if the scheme is missing: it may contain a provider's API key.
      String shown = Urls.origins(value).replaceFirst("(?s)(?<![:/])/.+", "/...");
      String refusal = "'" + shown + "' is not a URL such as http://localhost:8545";
      return httpUrl(value).orElseThrow(() -> new TypeConversionException(refusal));
    }
  }

  /** Parses an Ethereum address. */
  public static final class Account implements ITypeConverter<EthereumAddress> {
    @Override
    public EthereumAddress convert(String value) {
      return parsed(value, EthereumAddress::parse);
    }
  }

  /**
   * Parses the step of an inbox or bridge contract: members read the contract's messages only up to
   * L1 blocks whose numbers are multiples of the step.
   */
  public static final class Step implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      return number(value, 1, MessageQueue.MAX_STEP);
    }
  }

  /**
   * Parses how long a message from L1 to the network may stay unconfirmed before a bridge contract
   * refuses deposits, from 1 minute to 30 days.
   */
  public static final class Window implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return duration(value, Duration.ofMinutes(1), MessageQueue.MAX_WINDOW);
    }
  }

  /** The time without a confirmation after which anyone can freeze a bridge. */
  public static final class ExitDelay implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return duration(value, MessageQueue.MIN_DELAY, MessageQueue.MAX_DELAY);
    }
  }

  /** An IP address or a host name. */
  public static final class Address implements ITypeConverter<InetAddress> {
    @Override
    public InetAddress convert(String value) {
      try {
        return InetAddress.getByName(value);
      } catch (UnknownHostException _) {
        throw new TypeConversionException(
            "'" + value + "' is not a known host name or an IP address such as 127.0.0.1");
      }
    }
  }

  /** A number of nodes. */
  public static final class Nodes implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int) number(value, 1, io.hotshot4j.api.types.Committee.MAX_MEMBERS);
    }
  }

  /** A count of at least one. */
  public static final class Count implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int) number(value, 1, 1_000_000_000);
    }
  }

  /** A chain id. */
  public static final class ChainId implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      return number(value, 0, Long.MAX_VALUE);
    }
  }

  /** A block height. */
  public static final class Height implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      return number(value, 0, View.MAX_VALUE);
    }
  }

  /** Parses a namespace: the unsigned 64-bit number that assigns a transaction to a rollup. */
  public static final class Namespace implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      return parse(
          value,
          () -> Long.parseUnsignedLong(value.trim()),
          "a whole number from 0 to 18446744073709551615");
    }
  }

  /** Parses a 32-byte hash, written as {@code 0x} and 64 hex digits. */
  public static final class HashValue implements ITypeConverter<Hash> {
    @Override
    public Hash convert(String value) {
      return parse(value, () -> Hash.parse(value.trim()), "a hash: 0x and 64 hex digits");
    }
  }

  /** A duration from zero to an hour. */
  public static final class Wait implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return duration(value, Duration.ZERO, LONGEST);
    }
  }

  /** A duration from a millisecond to an hour. */
  public static final class Timeout implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      return duration(value, Duration.ofMillis(1), LONGEST);
    }
  }

  /** A factor such as {@code 11:10}. */
  public static final class Factor implements ITypeConverter<Ratio> {
    @Override
    public Ratio convert(String value) {
      return parse(value, () -> Ratio.parse(value), "a ratio such as 11:10, from 1:1 to 1000000:1");
    }
  }

  /** The addresses of trusted reverse proxies. */
  public static final class Proxies implements ITypeConverter<TrustedProxies> {
    @Override
    public TrustedProxies convert(String value) {
      try {
        return TrustedProxies.parse(value);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(
            e.getMessage() + "; expected addresses and ranges such as 127.0.0.1,10.0.0.0/8");
      }
    }
  }

  /** Parses the comma-separated origins of the web pages that may read an HTTP API (CORS). */
  public static final class Origins implements ITypeConverter<PageOrigins> {
    @Override
    public PageOrigins convert(String value) {
      try {
        return PageOrigins.parse(value);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(
            e.getMessage()
                + "; expected scheme, host and port such as https://explorer.example, or *");
      }
    }
  }

  /** True or false. */
  public static final class YesNo implements ITypeConverter<Boolean> {
    @Override
    public Boolean convert(String value) {
      String word = value.trim().toLowerCase(Locale.ROOT);
      if (word.equals("true") || word.equals("false")) {
        return word.equals("true");
      }
      throw new TypeConversionException("'" + value + "' is not true or false");
    }
  }

  /** A log level. */
  public static final class Level implements ITypeConverter<LogLevel> {
    @Override
    public LogLevel convert(String value) {
      return parse(
          value,
          () -> LogLevel.valueOf(value.toUpperCase(Locale.ROOT)),
          "a log level: error, warn, info, debug or trace");
    }
  }

  /** A log format. */
  public static final class LogFormat implements ITypeConverter<LogOutput.Format> {
    @Override
    public LogOutput.Format convert(String value) {
      return parse(
          value,
          () -> LogOutput.Format.valueOf(value.toUpperCase(Locale.ROOT)),
          "a log format: text or json");
    }
  }

  /** The number of rotated log files to keep. */
  public static final class LogFiles implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int) number(value, 1, 20);
    }
  }

  /** A file size, such as {@code 100M}. */
  public static final class Size implements ITypeConverter<Long> {
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,9}) ?([KMG])I?B?");
    private static final long MIN_BYTES = 10 << 10;
    private static final long MAX_BYTES = 100L << 30;

    @Override
    public Long convert(String value) {
      Matcher size = SIZE.matcher(value.trim().toUpperCase(Locale.ROOT));
      if (size.matches()) {
        int shift = 10 * (1 + "KMG".indexOf(size.group(2)));
        long bytes = Long.parseLong(size.group(1)) << shift;
        if (bytes >= MIN_BYTES && bytes <= MAX_BYTES) {
          return bytes;
        }
      }
      throw new TypeConversionException(
          "'" + value + "' is not a size from 10K to 100G, such as 100M");
    }
  }

  /**
   * Parses an option's value, stripped of white space. If the parser throws an {@link
   * IllegalArgumentException}, its message becomes the usage error, so it must say what is allowed.
   */
  public static <T> T parsed(String value, Function<String, T> parser) {
    try {
      return parser.apply(value.strip());
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the value as a URL if it is an HTTP or HTTPS one with a host and a valid port. */
  public static Optional<URI> httpUrl(String value) {
    try {
      return Optional.of(new URI(value.strip()))
          .filter(url -> String.valueOf(url.getScheme()).matches("https?"))
          .filter(url ->
              io.hotshot4j.ethereum.internal.http.Http.hasHost(url) && url.getPort() <= 65_535);
    } catch (URISyntaxException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the parser's result. If the parser throws an {@link IllegalArgumentException}, throws a
   * usage error that says that {@code value} is not {@code expected}.
   */
  public static <T> T parse(String value, Supplier<T> parser, String expected) {
    try {
      return parser.get();
    } catch (IllegalArgumentException _) {
      throw new TypeConversionException("'" + value + "' is not " + expected);
    }
  }

  /** Parses a duration within a range. */
  public static Duration duration(String value, Duration least, Duration most) {
    try {
      Duration duration = Durations.parse(value);
      if (duration.compareTo(least) >= 0 && duration.compareTo(most) <= 0) {
        return duration;
      }
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
    throw new TypeConversionException(
        "'%s' is not between %s and %s"
            .formatted(value, Durations.format(least), Durations.format(most)));
  }

  /** Parses a whole number between the inclusive limits. */
  public static long number(String value, long least, long most) {
    try {
      long number = Long.parseLong(value.trim());
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException _) {
      // Reported below, with the range.
    }
    throw new TypeConversionException(
        "'" + value + "' is not a whole number from " + least + " to " + most);
  }
}

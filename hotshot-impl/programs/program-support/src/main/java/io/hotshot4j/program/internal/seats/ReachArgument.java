package io.hotshot4j.program.internal.seats;

import io.hotshot4j.program.internal.cli.Converters;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/**
 * The {@code --stake-urls} option, which limits the IP addresses at which this program calls the
 * URLs that stakers have registered on L1.
 */
public final class ReachArgument {
  @Option(
      names = "--stake-urls",
      defaultValue = "public",
      paramLabel = "KIND",
      converter = Value.class,
      description =
          "The addresses at which URLs from --stake-table may be called: public, private (also"
              + " those of private networks) or loopback (also this machine). Anyone who can"
              + " register a seat chooses a URL. [default: public]")
  private Reach reach = Reach.PUBLIC;

  /** Returns the kinds of IP address at which stakers' URLs may be called. */
  public Reach get() {
    return reach;
  }

  private static final class Value implements ITypeConverter<Reach> {
    @Override
    public Reach convert(String value) {
      String name = value.strip().toUpperCase(Locale.ROOT);
      return Converters.parse(value, () -> Reach.valueOf(name), "public, private or loopback");
    }
  }
}

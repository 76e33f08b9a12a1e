package io.hotshot4j.examples.sequencer.cli;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option that names the node of a {@code sequencer members} command. */
final class NodeUrl {
  @Option(
      names = "--url",
      required = true,
      paramLabel = "URL",
      converter = Http.class,
      description = "HTTP API of a node, such as http://localhost:50000. Required.")
  private @Nullable URI url;

  MembersNode node() {
    return new MembersNode(Objects.requireNonNull(url));
  }

  /** Parses an address to which a route can be appended. */
  static final class Http implements ITypeConverter<URI> {
    @Override
    public URI convert(String value) {
      try {
        URI uri = new URI(value.strip());
        if (Set.of("http", "https").contains(String.valueOf(uri.getScheme()))
            && uri.getHost() != null
            && uri.getPort() <= 65_535
            && uri.getRawQuery() == null
            && uri.getRawFragment() == null) {
          return uri;
        }
      } catch (URISyntaxException e) {
        // Said below.
      }
      throw new TypeConversionException(
          "'" + value + "' is not a URL such as http://localhost:50000");
    }
  }
}

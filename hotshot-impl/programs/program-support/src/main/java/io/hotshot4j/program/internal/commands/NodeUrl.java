package io.hotshot4j.program.internal.commands;

import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.ProgramNames;
import java.net.URI;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --url} option: the HTTP API of the node that a {@code members} command contacts. */
public final class NodeUrl {
  @Option(
      names = "--url",
      required = true,
      paramLabel = "URL",
      converter = Http.class,
      description =
          "HTTP API of a node, such as http://localhost:50000. If the node's program has"
              + " --operator-port, use that port. Required.")
  private @Nullable URI url;

  public MembersNode node(ProgramNames names) {
    return new MembersNode(Objects.requireNonNull(url), names);
  }

  /** Parses an HTTP or HTTPS URL without a query or fragment, so that a path can be appended. */
  public static final class Http implements ITypeConverter<URI> {
    @Override
    public URI convert(String value) {
      String refusal = "'" + value + "' is not a URL such as http://localhost:50000";
      return Converters.httpUrl(value)
          .filter(url -> url.getRawQuery() == null && url.getRawFragment() == null)
          .orElseThrow(() -> new TypeConversionException(refusal));
    }
  }
}

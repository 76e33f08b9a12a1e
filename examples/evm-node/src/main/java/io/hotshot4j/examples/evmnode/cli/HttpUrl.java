package io.hotshot4j.examples.evmnode.cli;

import java.net.URI;
import java.net.URISyntaxException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the URL of an execution client. Errors do not repeat it, since it may hold a secret. */
final class HttpUrl implements ITypeConverter<URI> {
  private static final int MAX_PORT = 65_535;

  @Override
  public URI convert(String value) {
    try {
      URI url = new URI(value.strip());
      if (String.valueOf(url.getScheme()).matches("https?")
          && url.getHost() != null
          && url.getPort() <= MAX_PORT) {
        return url;
      }
    } catch (URISyntaxException e) {
      // Reported below.
    }
    throw new TypeConversionException("expected a URL such as http://HOST:PORT");
  }
}

package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.examples.common.text.Urls;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.net.URI;
import java.net.URISyntaxException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Values of options; each failure says what is allowed. */
public final class Values {
  private Values() {}

  /** The address of an HTTP server. */
  public static final class Http implements ITypeConverter<URI> {
    @Override
    public URI convert(String value) {
      try {
        URI uri = new URI(value.strip());
        boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
        if (isHttp && uri.getHost() != null) {
          return uri;
        }
      } catch (URISyntaxException e) {
        // Said below.
      }
      // A provider's API key may be in the path, also where the scheme is missing.
      String shown = Urls.origins(value).replaceFirst("(?s)(?<![:/])/.+", "/...");
      throw new TypeConversionException(
          "'" + shown + "' is not a URL such as http://localhost:8545");
    }
  }

  /** The last block of an epoch. */
  static final class EndingBlock implements ITypeConverter<Checkpoint> {
    @Override
    public Checkpoint convert(String value) {
      try {
        return Checkpoint.parse(value.strip());
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }

  /** An address of Ethereum. */
  public static final class Address implements ITypeConverter<EthereumAddress> {
    @Override
    public EthereumAddress convert(String value) {
      try {
        return EthereumAddress.parse(value.strip());
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }
}

package io.hotshot4j.examples.common.cli;

import io.hotshot4j.examples.common.text.Urls;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.net.URI;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Values of options; each failure says what is allowed. */
public final class Values {
  private Values() {}

  /** The address of an HTTP server. */
  public static final class Http implements ITypeConverter<URI> {
    @Override
    public URI convert(String value) {
      // A provider's API key may be in the path, also where the scheme is missing.
      String shown = Urls.origins(value).replaceFirst("(?s)(?<![:/])/.+", "/...");
      String refusal = "'" + shown + "' is not a URL such as http://localhost:8545";
      return Converters.httpUrl(value).orElseThrow(() -> new TypeConversionException(refusal));
    }
  }

  /** An address of Ethereum. */
  public static final class Address implements ITypeConverter<EthereumAddress> {
    @Override
    public EthereumAddress convert(String value) {
      return Converters.parsed(value, EthereumAddress::parse);
    }
  }
}

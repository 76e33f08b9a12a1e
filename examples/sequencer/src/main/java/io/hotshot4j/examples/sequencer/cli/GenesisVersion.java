package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.program.internal.cli.Converters;
import picocli.CommandLine.ITypeConverter;

/**
 * Parses {@code --protocol-version}, accepting only the versions that a new network may start with.
 */
public final class GenesisVersion implements ITypeConverter<Integer> {
  @Override
  public Integer convert(String value) {
    return (int)
        Converters.number(
            value, SigningDomain.PROTOCOL_VERSION, SigningDomain.DA_SETTLEMENT_VERSION);
  }
}

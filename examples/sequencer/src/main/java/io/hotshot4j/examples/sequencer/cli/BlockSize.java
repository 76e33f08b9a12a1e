package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.program.internal.cli.Converters;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the limit on the size of a block, such as 8M or 8500K. */
public final class BlockSize implements ITypeConverter<Integer> {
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

package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.sequencer.live.MemberNames;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses {@code --member-names}. */
final class ToMemberNames implements ITypeConverter<MemberNames> {
  @Override
  public MemberNames convert(String value) {
    try {
      return MemberNames.parse(value);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }
}

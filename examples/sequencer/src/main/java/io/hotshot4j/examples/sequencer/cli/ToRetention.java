package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.program.internal.options.Retain;
import io.hotshot4j.query.Retention;
import picocli.CommandLine.ITypeConverter;

/** Parses {@code --retain}, which limits the stored blocks by number or by age. */
final class ToRetention implements ITypeConverter<Retention> {
  @Override
  public Retention convert(String value) {
    Retain given = new Retain.Converter().convert(value);
    return given
        .age()
        .map(Retention::ofAge)
        .orElse(
            given.blocks() == NodeOptions.RETAIN_ALL
                ? Retention.ALL
                : Retention.ofBlocks(given.blocks()));
  }
}

package io.hotshot4j.examples.evmnode.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.Consumer;

/** Passes on the lines that a command has printed, whenever it flushes. */
final class Lines extends StringWriter {
  private final Consumer<String> consumer;

  private Lines(Consumer<String> consumer) {
    this.consumer = consumer;
  }

  static PrintWriter to(Consumer<String> consumer) {
    return new PrintWriter(new Lines(consumer), true);
  }

  @Override
  public void flush() {
    String text = toString();
    getBuffer().setLength(0);
    text.lines().forEach(consumer);
  }
}

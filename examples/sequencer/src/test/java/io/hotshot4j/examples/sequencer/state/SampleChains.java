package io.hotshot4j.examples.sequencer.state;

import java.nio.file.Path;

/** State directories with a chain of {@link io.hotshot4j.query.SampleChain}. */
public final class SampleChains {
  private SampleChains() {}

  /** Makes one with so many blocks. */
  public static void fill(Path directory, int blocks) {
    SampleFile.load(SampleFile.of(SampleFile.blocks(blocks)), directory);
  }
}

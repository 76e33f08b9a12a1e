package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.app.DecidedBlock;
import java.nio.file.Path;
import java.util.List;

/** State directories with a chain of {@link io.hotshot4j.query.SampleChain}. */
public final class SampleChains {
  private SampleChains() {}

  /** The blocks that {@link #fill} stores. */
  public static List<DecidedBlock> blocks(int count) {
    return SampleFile.blocks(count);
  }

  /** Makes one with so many blocks. */
  public static void fill(Path directory, int blocks) {
    SampleFile.load(SampleFile.of(SampleFile.blocks(blocks)), directory);
  }
}

package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.query.SampleChain;
import java.nio.file.Path;
import java.util.List;

/** Data directories with a chain of {@link SampleChain}. */
public final class SampleChains {
  private SampleChains() {}

  /** The blocks that {@link #fill} stores. */
  public static List<DecidedBlock> blocks(int count) {
    return SampleFile.blocks(count);
  }

  /** Makes one with 3 blocks; block 2 hands over to two other members. Returns its hash. */
  public static Hash fillWithAChange(Path directory) {
    SampleChain chain = new SampleChain();
    List<DecidedBlock> blocks =
        List.of(chain.next(), chain.ending(SampleChain.keys(4, 6)), chain.next());
    SampleFile file = new SampleFile("HS4JCHN1", SampleChain.GENESIS, 1, 3);
    SampleFile.load(file.ends(chain.epochs().ends(Epoch.FIRST, 1)).all(blocks).bytes(), directory);
    return blocks.get(1).block().commitment();
  }

  /** Makes one with the first blocks of any network. */
  public static void fill(Path directory, Genesis genesis, List<DecidedBlock> blocks) {
    SampleFile.load(
        new SampleFile("HS4JCHN1", genesis, 1, blocks.size()).all(blocks).bytes(), directory);
  }

  /** Makes one with so many blocks. */
  public static void fill(Path directory, int blocks) {
    SampleFile.load(SampleFile.of(SampleFile.blocks(blocks)), directory);
  }
}

package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.examples.sequencer.state.SampleChains;
import io.hotshot4j.storage.FileStorage;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogPayloadsTest {
  @TempDir private Path state = Path.of(".");

  @Test
  @Tag("slow")
  void payloadsAreReadBeforeDuringAndAfterTheRunOfAnEngine() throws Exception {
    SampleChains.fill(state, 12);
    DecidedBlock block =
        SampleChains.blocks(12).stream()
            .filter(each -> each.height().value() > 7 && !each.transactions().isEmpty())
            .findFirst()
            .orElseThrow();
    long height = block.height().value();
    Hash leaf = block.block().commitment();
    Optional<Bytes> expected = Optional.of(block.payload().encoded());
    Path directory = state.resolve("consensus");
    try (LogPayloads log = new LogPayloads(directory)) {
      assertEquals(expected, log.payload(height, leaf));
      try (ConsensusStorage storage = log.track(FileStorage.open(directory))) {
        storage.recover();
        assertEquals(expected, log.payload(height, leaf));
        assertEquals(Optional.empty(), log.payload(height, Hash.ZERO));
        assertEquals(Optional.empty(), log.payload(13, leaf));
        assertEquals(1, log.lowest(1, log.anchor()));
        storage.prune(View.GENESIS, new BlockHeight(7));
      }
      assertEquals(expected, log.payload(height, leaf));
      try (ConsensusStorage storage = log.track(FileStorage.open(directory))) {
        storage.recover();
        assertEquals(7, log.lowest(1, log.anchor()));
      }
    }
  }

  @Test
  void aLogThatIsNotThereHasNoPayloads() {
    try (LogPayloads log = new LogPayloads(state.resolve("consensus"))) {
      assertEquals(Optional.empty(), log.payload(1, Hash.ZERO));
    }
  }
}

package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.examples.sequencer.state.SampleChains;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.query.ArchiveWriter;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The writer that an embedder makes from a node's storage. */
class EmbeddedQueryWriterTest {
  @Test
  @Tag("slow")
  void fillsAnEmptyDatabaseFromTheStorage(@TempDir Path directory) throws IOException {
    SampleChains.fill(directory, 150);
    try (FileStorage storage = FileStorage.open(NodeHome.of(directory).consensus());
        QueryStore store = QueryStore.open(directory.resolve("database"), GENESIS);
        ArchiveWriter writer = store.writer(storage, directory.resolve("tree"))) {
      storage.recover();

      // The writer is too far behind to store what the node replays, and copies it from the log.
      assertEquals(0, writer.resumeFrom(150));
      SampleChains.blocks(150).forEach(writer::add);

      Eventually.until("the database has all blocks", () -> store.trouble().isEmpty());
      assertEquals(
          SampleChains.blocks(150).getLast().payload(),
          store.reader().blockAt(150).orElseThrow().payload().orElseThrow());
    }
  }
}

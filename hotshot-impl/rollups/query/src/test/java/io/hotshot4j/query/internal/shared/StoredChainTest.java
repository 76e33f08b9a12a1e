package io.hotshot4j.query.internal.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.Retention;
import io.hotshot4j.storage.MemoryStorage;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredChainTest {
  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void theSavedTreeIsDiscardedOnlyByANodeThatPrunes(
      boolean prunes, long size, @TempDir Path directory) {
    Optional<Path> file = Optional.of(directory.resolve("latest-tree"));
    Retention retention = prunes ? Retention.ofBlocks(100) : Retention.ALL;
    var chain = new StoredChain(MemoryStorage.create(), file, _ -> {}, retention);
    chain.save(BlockTree.EMPTY.append(Hash.ZERO));

    chain.save(BlockTree.EMPTY);

    assertEquals(size, chain.saved().orElseThrow().size());
  }
}

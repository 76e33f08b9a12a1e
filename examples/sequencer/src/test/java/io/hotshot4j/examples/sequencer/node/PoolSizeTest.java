package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PoolSizeTest {
  @Test
  void onlyAHeapBelowTheDefaultShrinksThePool() {
    // The serial collector reports less than -Xmx512m.
    assertEquals(PoolLimits.defaults(), Sequencer.poolFor(494L << 20));
    assertEquals(new PoolLimits(25_000, 16 << 20, 1 << 20), Sequencer.poolFor(112L << 20));
  }

  @Test
  void aStartLeavesAcceptedTransactionsOnTheDisk(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("accepted.log");
    try (AcceptedLog log = AcceptedLog.open(file, PoolLimits.defaults(), _ -> false)) {
      log.accept(List.of(Transaction.ofUtf8("one")), _ -> List.of(SubmitResult.ACCEPTED));
    }
    AcceptedPart part = AcceptedPart.of(0, ByteBuffer.wrap(Files.readAllBytes(file)));
    assertNull(part.liveEntries().findFirst().orElseThrow().transaction);
  }
}

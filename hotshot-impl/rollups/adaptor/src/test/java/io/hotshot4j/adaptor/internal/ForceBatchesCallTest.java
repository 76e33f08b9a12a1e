package io.hotshot4j.adaptor.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import org.junit.jupiter.api.Test;

class ForceBatchesCallTest {
  /** Most that a node of L1 takes, less a signed transaction's other fields. */
  private static final int MAX_BYTES = 128 * 1024 - 300;

  /** Many blocks with a transfer each: in a call each takes more than twice its length. */
  @Test
  void shortPartsMakeNoCallThatNodesRefuse() {
    ForceBatchesCall parts = new ForceBatchesCall(1, 0);
    int height = 1;
    while (parts.add(height, 0, Bytes.wrap(new byte[114]))) {
      height++;
    }
    int length = parts.call().length();
    assertTrue(length <= MAX_BYTES, length + " bytes");
    assertTrue(
        length > ForceBatchesCall.MAX_DATA - 400, length + " bytes, there was room for more");
  }

  @Test
  void theLongestTransactionHasRoomAlone() {
    ForceBatchesCall parts = new ForceBatchesCall(1, 0);
    assertTrue(parts.add(1, 0, Bytes.wrap(new byte[ForceBatchesCall.MAX_BYTES])));
    assertFalse(parts.add(1, 1, Bytes.wrap(new byte[1])));
    assertEquals(0, (parts.call().length() - 4) % 32);
    assertTrue(parts.call().length() <= MAX_BYTES);
  }
}

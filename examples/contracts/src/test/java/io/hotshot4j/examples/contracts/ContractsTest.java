package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContractsTest {
  /** A chain refuses creation code of more than 48 KiB, and code that begins with EF. */
  @Test
  void bytecodeCanBeDeployed() {
    for (Bytes code :
        List.of(Contracts.lightClient(), Contracts.rollup(), Contracts.executionBlocks())) {
      assertTrue(code.length() > 1000 && code.length() <= 48 * 1024, code::toString);
      assertNotEquals((byte) 0xef, code.get(0));
    }
    assertNotEquals(Contracts.lightClient(), Contracts.rollup());
  }
}

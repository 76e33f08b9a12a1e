package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.settlement.internal.l1.Deployer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContractsTest {
  /** A chain refuses creation code of more than 48 KiB, and code that begins with EF. */
  @Test
  void bytecodeCanBeDeployed() throws IOException {
    for (Bytes code :
        List.of(Deployer.lightClientCode(), Contracts.rollup(), Contracts.executionBlocks())) {
      assertTrue(code.length() > 1000 && code.length() <= 48 * 1024, code::toString);
      assertNotEquals((byte) 0xef, code.get(0));
    }
    assertNotEquals(Deployer.lightClientCode(), Contracts.rollup());
  }
}

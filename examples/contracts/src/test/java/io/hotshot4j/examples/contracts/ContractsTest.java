package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContractsTest {
  /** A chain refuses creation code of more than 48 KiB, and code that begins with EF. */
  @Test
  void bytecodeCanBeDeployed() throws IOException {
    for (Bytes code :
        List.of(
            ContractCode.code("LightClient"), Contracts.rollup(), Contracts.executionBlocks())) {
      assertTrue(code.length() > 1000 && code.length() <= 48 * 1024, code::toString);
      assertNotEquals((byte) 0xef, code.get(0));
    }
    assertNotEquals(ContractCode.code("LightClient"), Contracts.rollup());
  }

  /** Nodes recognize these contracts by addresses that follow from their code. */
  @ParameterizedTest
  @CsvSource({
    "LightClient, e32903cb72b26ad2",
    "Bridge, a6667ecc6d7f4bd1",
    "BridgeV1, 36f855c02e3a3370",
    "StateBridge, 30f354a8469bc6d3",
    "StateBridgeV1, 1d4e5f858362afd5",
    "StakeTable, 41b6037cae908bf9"
  })
  void codeThatHoldsFundsDoesNotChangeUnnoticed(String contract, String hash) throws IOException {
    assertEquals(
        hash,
        new CanonicalWriter(0)
            .raw(ContractCode.code(contract))
            .sha256()
            .toString()
            .substring(2, 18),
        "once this code is released, nodes must still recognize it, or they stop serving the"
            + " contracts that are deployed");
  }

  /** Users' scripts deploy these files, so their paths must not change. */
  @Test
  void everyContractOfTheLibraryIsAlsoOfferedHere() throws IOException {
    assertEquals(ContractCode.code("LightClient"), Contracts.lightClient());
    try (Stream<Path> files = Files.list(ForgeTest.PUBLISHED)) {
      for (Path file : files.toList()) {
        Path copy = ForgeTest.COMMITTED.resolve(file.getFileName());
        assertTrue(
            Files.exists(copy) && Files.mismatch(file, copy) < 0, "copy " + file + " to " + copy);
      }
    }
  }
}

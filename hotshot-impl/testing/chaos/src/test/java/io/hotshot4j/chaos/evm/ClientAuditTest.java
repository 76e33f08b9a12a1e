package io.hotshot4j.chaos.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.examples.evmnode.demo.ClientBlock;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ClientAuditTest {
  @Test
  void anotherHashOrStateRootFailsTheDrill() {
    JsonNode decided = new ObjectMapper().valueToTree(Map.of("hash", "0xa", "state_root", "0xb"));
    ClientAudit.requireSame(3, block("0xa", "0xb"), decided);
    assertThrows(
        DemoException.class, () -> ClientAudit.requireSame(3, block("0xc", "0xb"), decided));
    assertEquals(
        "block 7 of client 3 has hash 0xa and state root 0xc, but 0xa and 0xb were decided",
        assertThrows(
                DemoException.class, () -> ClientAudit.requireSame(3, block("0xa", "0xc"), decided))
            .getMessage());
  }

  private static ClientBlock block(String hash, String root) {
    return new ClientBlock(7, hash, root, 0, List.of());
  }
}

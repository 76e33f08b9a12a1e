package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AnchoredRouteTest {
  @Test
  void aNetworkWithoutBlocksKnowsItsAnchor(@TempDir Path directory) throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      Node node = chain.node(0);
      node.start();
      node.get("/v0/evm/block/2");
      node.stop();
      long anchor = node.client.latest().number();
      // The second member never starts.
      List<String> command = new ArrayList<>(List.of("genesis", LocalChain.L1, "--anchor=latest"));
      command.addAll(node.clientOptions());
      command.addAll(List.of(node.entry().toString(), chain.add().entry().toString()));
      Path genesis = chain.file("anchored.json");
      Files.writeString(genesis, Command.run(Map.of(), command).output());

      node.start("--genesis=" + genesis, "--storage=" + chain.file("anchored"));

      chain.await(
          "the anchor is known",
          () -> node.ask("/v0/evm/block/" + anchor).toString().contains("genesis_block"));
      String next = node.ask("/v0/evm/block/" + (anchor + 1)).toString();
      assertTrue(next.contains("unknown_number") && next.contains("latest is " + anchor), next);
    }
  }
}

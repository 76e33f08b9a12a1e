package io.hotshot4j.chaos.process;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ScenarioException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Follows a network through its epochs as its users do, trusting only the genesis. */
final class Followers {
  private final ChangingNetwork network;
  private final Figures report;

  Followers(ChangingNetwork network) {
    this.network = network;
    this.report = network.report;
  }

  /**
   * Streams the chain with {@code hotshot-client} until it has every transaction accepted so far.
   */
  void client(int node) {
    JsonNode status = network.status(node);
    long height = network.processes.api(node).required("/v0/status/block-height").longValue();
    Set<String> missing = new HashSet<>();
    network.load.accepted().keySet().forEach(each -> missing.add(each.hash));
    int accepted = missing.size();
    long until = 0;
    List<URI> nodes = List.of(network.processes.api(node).url());
    try (HotShotClient client =
            HotShotClient.connect(Hash.parse(status.path("genesis").asString("")), nodes);
        NamespaceStream stream = client.stream(Load.NAMESPACE, 0)) {
      long end = System.nanoTime() + Eventually.LIMIT.toNanos();
      while (until <= height || !missing.isEmpty()) {
        Optional<NamespaceBlocks> blocks = stream.next(Duration.ofSeconds(1));
        if (System.nanoTime() > end) {
          throw new ScenarioException(
              "the client has reached height %s of %s, and lacks %s transactions"
                  .formatted(until, height, missing.size()));
        }
        if (blocks.isPresent()) {
          until = blocks.get().until();
          blocks.get().transactions().forEach(each -> missing.remove(each.hash().toString()));
        }
      }
      long epoch = client.epochs().latest().epoch().value();
      if (epoch != status.path("epoch").longValue(0)) {
        throw new ScenarioException(
            "the client is in epoch " + epoch + ", and the node says " + status);
      }
      report.line(
          "hotshot-client verified %s blocks up to epoch %s, with all %s transactions accepted so far"
              .formatted(until, epoch, accepted));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException("interrupted", e);
    }
  }

  /** Has {@code verify} check a node's proof for each of these blocks. */
  void verify(int node, List<Long> heights) {
    NodeApi api = network.processes.api(node);
    String genesis = "--genesis=" + network.genesis();
    for (long height : heights) {
      String json = api.required("/v0/availability/leaf/" + height).toString();
      Path leaf = network.commands.write("leaf-" + height + ".json", json);
      network
          .commands
          .start("verify", genesis, "--url=" + api.url(), "--height=" + height, leaf)
          .awaitSuccess();
    }
    report.line("verify accepted the blocks at heights " + heights);
  }
}

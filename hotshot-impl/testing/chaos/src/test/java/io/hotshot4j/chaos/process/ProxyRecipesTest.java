package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Machine;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Recipe;
import io.hotshot4j.harness.Site;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe of the page on testing that needs this module's jar, word for word. */
@Tag("slow")
class ProxyRecipesTest {
  @Test
  void aNodeRunsBehindTheProxy(@TempDir Path directory) {
    try (Site site = new Site(directory);
        ProcessNetwork network = new ProcessNetwork(directory, 1, "--start-delay=0s")) {
      network.cdn().start();
      Machine laptop = site.machine("laptop");
      laptop.serve(20000, network.cdnPort());
      Program shell = laptop.start(Recipe.of("contributing/testing.md", "chaos-proxy"));
      NodeApi api = laptop.api(20005);
      shell.await("the node is ready", api::isReady);
      api.awaitTransaction(api.submit(1, "through the proxy"));
    }
  }
}

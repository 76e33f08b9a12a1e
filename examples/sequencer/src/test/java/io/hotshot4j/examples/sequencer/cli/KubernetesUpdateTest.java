package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An update in Kubernetes never stops a member while another is out. */
@Timeout(60)
class KubernetesUpdateTest {
  private static final Path EXAMPLE = Path.of("..", "deploy", "kubernetes");

  /** A cluster without a budget. Each pod is a file with its revision and its readiness. */
  private static final String KUBECTL =
      """
      cd "$(dirname "$0")"
      case "$*" in
        *poddisruptionbudget*) ;;
        *statefulset*) echo "2,2,new,4,$(grep -l True pod-* | wc -l | tr -d ' ')" ;;
        *"get pods"*) grep old pod-* | sed 's/:old//; s/$/,/' ;;
        *eviction*) pod=$(grep -o 'pod-[0-9]'); echo "new,$RESTARTED" >$pod; printf '%s ' $pod >>evicted ;;
        *) exit 1 ;;
      esac
      """;

  @TempDir Path cluster;

  /** The controller's own rolling update ignores the budget, and unready pods of lower ordinals. */
  @Test
  void theControllerRestartsNoPodByItself() throws Exception {
    String manifest = Files.readString(EXAMPLE.resolve("network.yaml"));
    assertTrue(manifest.contains("\n  updateStrategy: {type: OnDelete}\n"));
    assertTrue(manifest.matches("(?s).*kind: PodDisruptionBudget.*\n  maxUnavailable: 1\n.*"));
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          old,True  | True  | 0 | pod-0 pod-1 pod-2 pod-3
          old,False | True  | 0 | pod-2 pod-0 pod-1 pod-3
          new,False | True  | 1 | ''
          old,True  | False | 1 | pod-0
          old,False | False | 1 | pod-2
          """)
  void evictsOnlyWhileAllOthersAreAvailable(
      String third, String restarted, int exitCode, String evicted) throws Exception {
    for (int i = 0; i < 4; i++) {
      Files.writeString(cluster.resolve("pod-" + i), (i == 2 ? third : "old,True") + "\n");
    }
    Files.createFile(cluster.resolve("evicted"));
    install("kubectl", KUBECTL);
    install("sleep", "");
    ProcessBuilder update = new ProcessBuilder(EXAMPLE.resolve("update").toString(), "test");
    update.environment().put("PATH", cluster + ":" + System.getenv("PATH"));
    update.environment().put("UPDATE_TIMEOUT", "10");
    update.environment().put("RESTARTED", restarted);
    Process process = update.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    assertEquals(evicted, Files.readString(cluster.resolve("evicted")).strip(), output);
  }

  private void install(String name, String script) throws Exception {
    Path file = Files.writeString(cluster.resolve(name), "#!/bin/sh\n" + script);
    assertTrue(file.toFile().setExecutable(true));
  }
}

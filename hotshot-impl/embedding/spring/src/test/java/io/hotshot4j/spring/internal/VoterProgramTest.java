package io.hotshot4j.spring.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.spring.NodeCustomizer;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitializationDetector;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** A Spring Boot program without a web server. */
class VoterProgramTest {
  @ImportAutoConfiguration(HotShotAutoConfiguration.class)
  static final class Voter {
    private static final StateMachine<Long> MACHINE = (_, _, _) -> Outcome.done(0L);

    /** Fails its node from a daemon thread, once the JVM waits for its last other threads. */
    public static void main(String[] home) {
      Committee only = Committee.ofEqualStake(List.of(NodeHome.of(Path.of(home[0])).publicKey()));
      CompletableFuture<LocalNode> run = new CompletableFuture<>();
      NodeCustomizer member =
          builder ->
              builder
                  .genesis(StateRules.newest(Genesis.of(only), MACHINE))
                  .transport(node -> {
                    run.complete(node);
                    return MemoryNetwork.create().endpoint(node.id());
                  });
      SpringApplication program = new SpringApplication(Voter.class);
      program.addInitializers(context -> {
        for (Object bean : List.of(MACHINE, Backend.memory(), member)) {
          context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean);
        }
      });
      program.run("--hotshot.home=" + home[0]);
      Thread.ofPlatform()
          .daemon()
          .start(() -> {
            while (Thread.getAllStackTraces().keySet().stream()
                .noneMatch(it -> it.getName().equals("DestroyJavaVM"))) {
              Thread.onSpinWait();
            }
            System.out.println("still running");
            run.join().fail(new IllegalStateException("as asked"));
          });
    }
  }

  @Test
  @Tag("slow")
  @Timeout(120)
  void runsUntilItsNodeFailsAndThenExitsWithAnError(@TempDir Path home)
      throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    Process voter =
        new ProcessBuilder(
                java, "-XX:TieredStopAtLevel=1", "-cp", classes, Voter.class.getName(), "" + home)
            .redirectErrorStream(true)
            .start();
    try {
      String output = new String(voter.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(1, voter.waitFor(), output);
      assertTrue(output.contains("still running"), output);
    } finally {
      voter.destroyForcibly();
    }
  }

  @Test
  void springBootFindsThatAnyBackendMustWaitForTheDatabasesInitializers() {
    try (var context = new GenericApplicationContext()) {
      context.registerBean("own", StateBackend.class, Backend::memory);
      assertTrue(
          SpringFactoriesLoader.forDefaultResourceLocation()
              .load(DependsOnDatabaseInitializationDetector.class)
              .stream()
              .anyMatch(it -> it.detect(context.getBeanFactory()).contains("own")));
    }
  }
}

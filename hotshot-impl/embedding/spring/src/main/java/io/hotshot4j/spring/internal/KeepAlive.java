package io.hotshot4j.spring.internal;

import io.hotshot4j.state.ReplicatedState;
import java.util.stream.Stream;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Keeps an application without a web server running until its node ends, because the node's threads
 * are daemons. If the node fails, this closes the application and exits with 1.
 */
record KeepAlive(ReplicatedState<?> node) implements ApplicationListener<ApplicationStartedEvent> {
  @Override
  public void onApplicationEvent(ApplicationStartedEvent event) {
    if (!hasWebServer(event.getApplicationContext())) {
      Thread starter = Thread.currentThread();
      Thread.ofPlatform()
          .daemon(false)
          .name("hotshot-keep-alive")
          .start(() -> awaitEnd(event.getApplicationContext(), starter));
    }
  }

  /** Compares by name, because an application without a web server may lack that interface. */
  private static boolean hasWebServer(ConfigurableApplicationContext application) {
    return ClassUtils.getAllInterfacesAsSet(application).stream()
        .flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getInterfaces())))
        .anyMatch(type -> type.getSimpleName().equals("WebServerApplicationContext"));
  }

  private void awaitEnd(ConfigurableApplicationContext application, Thread starter) {
    if (node.ended().handle((_, failure) -> failure == null).toCompletableFuture().join()) {
      return;
    }
    application.close(); // The node has logged its failure.
    // Exit only after a main method that has started the application. Otherwise the JVM belongs to
    // something else, such as a test runner.
    if (starter.getName().equals("main")) {
      try {
        starter.join();
        System.exit(1);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }
}

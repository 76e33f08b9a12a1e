package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.crypto.KeyPair;
import java.util.List;
import org.junit.jupiter.api.parallel.Isolated;

/** Looks for threads that should not be there. */
final class Threads {
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private Threads() {}

  /**
   * Waits until a node's threads have gone: the last one may just be on its way out. The calling
   * class must be isolated, because the nodes of all tests have the same keys and thread names.
   */
  static void assertNoneOf(KeyPair key) {
    Class<?> test = STACK.getCallerClass().getNestHost();
    assertTrue(
        test.isAnnotationPresent(Isolated.class),
        test.getSimpleName() + " would see the threads of concurrent tests; mark it @Isolated");
    Await.until(() -> "the end of the threads " + namesOf(key), () -> namesOf(key).isEmpty());
  }

  private static List<String> namesOf(KeyPair key) {
    String suffix = "-" + key.publicKey().toPeerId();
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("hotshot-") && name.endsWith(suffix))
        .toList();
  }
}

import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A host that deploys {@code guest.Guest} on a thread that lives on, while it blocks the threads
 * that the JVM shares. It fails unless the members decide, leave no thread or socket, and their
 * class loader is collected.
 */
final class Redeploy {
  private static final File DESCRIPTORS = new File("/proc/self/fd");

  private Redeploy() {}

  /** Takes the guest's class path, one entry in each argument. */
  public static void main(String[] paths) throws Exception {
    Runnable block = new Semaphore(0)::acquireUninterruptibly;
    Semaphore started = new Semaphore(0);
    Runnable occupy =
        () -> {
          started.release();
          sleep(Long.MAX_VALUE);
        };
    for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
      ForkJoinPool.commonPool().execute(occupy);
      started.acquire();
    }
    CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS, Runnable::run).execute(block);
    ByteBuffer.allocateDirect(1); // A newer JDK starts its own thread for freeing such buffers.
    Set<Thread> threads = Thread.getAllStackTraces().keySet();
    WeakReference<ClassLoader> first = deploy(paths);
    Set<String> sockets = sockets(); // The JDK opens one of its own at the first use.
    deploy(paths); // The JDK may keep the latest class loader in a cache of its own.
    requireNoNew("threads", threads, Thread.getAllStackTraces().keySet());
    requireNoNew("sockets", sockets, sockets());
    for (int i = 0; i < 30 && !first.refersTo(null); i++) {
      sleep(1_000);
      System.gc();
    }
    if (!first.refersTo(null)) {
      throw new AssertionError("the class loader of a closed library is still reachable");
    }
    System.out.printf(
        "Java %s: no thread or socket is left, and the class loader was collected%n",
        Runtime.version().feature());
  }

  private static <T> void requireNoNew(String kind, Set<T> before, Set<T> after) {
    List<T> added = after.stream().filter(it -> !before.contains(it)).toList();
    if (!added.isEmpty()) {
      throw new AssertionError("close() has left " + kind + ": " + added);
    }
  }

  /** Returns this process's sockets, which only Linux lists. */
  private static Set<String> sockets() throws IOException {
    Set<String> sockets = new HashSet<>();
    for (File descriptor : Objects.requireNonNullElse(DESCRIPTORS.listFiles(), new File[0])) {
      try {
        sockets.add(Files.readSymbolicLink(descriptor.toPath()).toString());
      } catch (NoSuchFileException _) {
        // The descriptor of the listing itself is closed by now.
      }
    }
    sockets.removeIf(target -> !target.startsWith("socket:"));
    return sockets;
  }

  private static WeakReference<ClassLoader> deploy(String[] paths) throws Exception {
    List<URL> urls = new ArrayList<>();
    for (String path : paths) {
      urls.add(Path.of(path).toUri().toURL());
    }
    ClassLoader parent = ClassLoader.getPlatformClassLoader();
    try (var loader = new URLClassLoader(urls.toArray(URL[]::new), parent)) {
      Class<?> guest = loader.loadClass("guest.Guest");
      guest.getMethod("decide", String.class).invoke(guest.getConstructor().newInstance(), "text");
      return new WeakReference<>(loader);
    }
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}

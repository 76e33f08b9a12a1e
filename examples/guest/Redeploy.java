import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A host that deploys {@code guest.Guest} on a thread that lives on, while it blocks the threads
 * that the JVM shares. It fails unless the members decide and their class loader is collected.
 */
final class Redeploy {
  private Redeploy() {}

  /** Takes the guest's class path, one entry in each argument. */
  public static void main(String[] paths) throws Exception {
    Runnable block = new Semaphore(0)::acquireUninterruptibly;
    for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
      ForkJoinPool.commonPool().execute(() -> sleep(Long.MAX_VALUE));
    }
    CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS, Runnable::run).execute(block);
    WeakReference<ClassLoader> first = deploy(paths);
    deploy(paths); // JDK 17 keeps the latest class loader in a cache of its own.
    for (int i = 0; i < 30 && !first.refersTo(null); i++) {
      sleep(1_000);
      System.gc();
    }
    if (!first.refersTo(null)) {
      throw new AssertionError("the class loader of a closed library is still reachable");
    }
    System.out.println("the class loader was collected");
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
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

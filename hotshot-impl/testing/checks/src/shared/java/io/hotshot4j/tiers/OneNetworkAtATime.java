package io.hotshot4j.tiers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Runs the test classes of {@code process} packages one at a time, across the modules that Maven
 * builds in parallel. Each starts a network of JVMs, and two of those would starve each other. The
 * same goes for a class tagged {@code slow-network}, which starts none in the fast tier.
 */
public final class OneNetworkAtATime implements TestExecutionListener {
  private @Nullable FileChannel lock;

  @Override
  public void executionStarted(TestIdentifier test) {
    String file = System.getProperty("test.network.lock", "");
    if (!file.isEmpty() && startsNetwork(test)) {
      try {
        Files.createDirectories(Path.of(file).getParent());
        lock = FileChannel.open(Path.of(file), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock.lock();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (lock != null && startsNetwork(test)) {
      try {
        lock.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static boolean startsNetwork(TestIdentifier test) {
    boolean isTagged =
        test.getTags().contains(TestTag.create("slow-network"))
            && !TierFilter.tier().equals("fast");
    return test.getSource().orElse(null) instanceof ClassSource source
        && (isTagged || source.getClassName().matches(".*\\.process\\.\\w+"));
  }
}

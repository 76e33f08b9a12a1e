package io.hotshot4j.sim;

import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.IntPredicate;

/** Replays the seed that is known to kill a mutant, and searches only if it no longer does. */
public final class KillingSeeds {
  private static final Path FILE = Path.of("src/test/resources/killing-seeds.properties");

  private KillingSeeds() {}

  /** Fails unless the seed stored under the key, or a seed from 1 to the budget, kills. */
  public static void assertKilled(String key, int budget, IntPredicate kills) {
    int stored = stored(key);
    if (stored > 0 && kills.test(stored)) {
      return;
    }
    for (int seed = 1; seed <= budget; seed++) {
      if (seed != stored && kills.test(seed)) {
        System.out.printf("New killing seed for %s: %s=%d%n", FILE, key, seed);
        return;
      }
    }
    fail(key + " survives " + budget + " seeds");
  }

  private static int stored(String key) {
    Properties seeds = new Properties();
    try (Reader reader = Files.newBufferedReader(FILE)) {
      seeds.load(reader);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Integer.parseInt(seeds.getProperty(key, "0"));
  }
}

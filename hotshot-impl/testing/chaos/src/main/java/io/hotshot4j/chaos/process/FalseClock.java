package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.ScenarioException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a process another time of day, by libfaketime; its timers keep their pace. */
final class FalseClock {
  private static final Path LIBRARIES = Path.of("/usr/lib");
  private static final String LIBRARY = "faketime/libfaketimeMT.so.1";

  private FalseClock() {}

  static Optional<String> obstacle() {
    return library().isPresent()
        ? Optional.empty()
        : Optional.of("libfaketime is not installed (package libfaketime)");
  }

  /** Variables for a process whose clock is off by so much, such as {@code +5m}. */
  static Map<String, String> environment(String offset) {
    Path library = library().orElseThrow(() -> new ScenarioException(obstacle().orElse("")));
    return Map.of(
        "LD_PRELOAD",
        library.toString(),
        "FAKETIME",
        offset,
        "DONT_FAKE_MONOTONIC",
        "1",
        // Turn off a workaround that makes the JVM's timed waits return at once, so that it spins.
        "FAKETIME_FORCE_MONOTONIC_FIX",
        "0",
        "NO_FAKE_STAT",
        "1");
  }

  /** Below the libraries, or below the directory of this machine's kind in them. */
  private static Optional<Path> library() {
    if (!Files.isDirectory(LIBRARIES)) {
      return Optional.empty();
    }
    try (Stream<Path> places = Files.list(LIBRARIES)) {
      return Stream.concat(Stream.of(LIBRARIES), places)
          .map(place -> place.resolve(LIBRARY))
          .filter(Files::isReadable)
          .findFirst();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

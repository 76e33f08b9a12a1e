package io.hotshot4j.runtimesim.app;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts a {@link FreshJvm} for each locale, and compares what they observe. */
final class FreshJvms {
  /**
   * Each has a trait that breaks careless code: the dotless i, other digits, a decimal comma,
   * another calendar, or an offset that changes the date. There are five, because the JDK has eight
   * orders for a map of two entries, and any five of them include both outcomes.
   */
  private static final List<Place> PLACES =
      List.of(
          new Place("en", "US", "UTC"),
          new Place("tr", "TR", "Pacific/Kiritimati"),
          new Place("ar", "EG", "Pacific/Pago_Pago"),
          new Place("de", "DE", "Asia/Kathmandu"),
          new Place("th", "TH", "America/St_Johns"));

  /** After this many starts without a new order of {@code Map.of}, any order is taken. */
  private static final int MAX_STARTS = 20;

  private record Place(String language, String country, String zone) {
    @Override
    public String toString() {
      return language + "-" + country + ", " + zone;
    }
  }

  private final Class<?> simulation;
  private final Path file;

  /** The orders of {@code Map.of} that have run. */
  private final List<String> orders = new ArrayList<>();

  private FreshJvms(Class<?> simulation, Path file) {
    this.simulation = simulation;
    this.file = file;
  }

  static void compare(Class<?> simulation) {
    try {
      Path file = Files.createTempFile("hotshot-simulation", ".txt");
      try {
        FreshJvms jvms = new FreshJvms(simulation, file);
        List<String> first = jvms.observe(PLACES.getFirst());
        for (Place place : PLACES.subList(1, PLACES.size())) {
          requireSame(first, jvms.observe(place), place);
        }
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run a JVM: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a JVM was running", e);
    }
  }

  private static void requireSame(List<String> first, List<String> other, Place place) {
    if (first.equals(other)) {
      return;
    }
    int line = 0;
    while (lineOf(first, line).equals(lineOf(other, line))) {
      line++;
    }
    throw new AssertionError(
        """
        The same seed gives different results in two JVMs:
          %s: %s
          %s: %s
        Look for the default locale or time zone, and for loops over Map.of or \
        Set.of, in your code and in the function that creates the transactions.\
        """
            .formatted(PLACES.getFirst(), lineOf(first, line), place, lineOf(other, line)));
  }

  private static String lineOf(List<String> lines, int index) {
    return index < lines.size() ? lines.get(index) : "the run has ended";
  }

  private List<String> observe(Place place) throws IOException, InterruptedException {
    for (int start = 1; ; start++) {
      List<String> lines = run(place, start < MAX_STARTS ? orders : List.of());
      if (!lines.isEmpty()) {
        orders.add(lines.getFirst());
        return lines.subList(1, lines.size());
      }
    }
  }

  private List<String> run(Place place, List<String> excluded)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:TieredStopAtLevel=1");
    command.add("-XX:+UseSerialGC");
    command.add("-Duser.language=" + place.language());
    command.add("-Duser.country=" + place.country());
    command.add("-Duser.timezone=" + place.zone());
    String seed = System.getProperty(ApplicationSimulation.SEED_PROPERTY);
    if (seed != null) {
      command.add("-D" + ApplicationSimulation.SEED_PROPERTY + "=" + seed);
    }
    command.addAll(List.of(FreshJvm.class.getName(), simulation.getName(), file.toString()));
    command.addAll(excluded);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("CLASSPATH", classPath());
    Files.writeString(file, "it has ended without a report; check the class path");
    Process jvm = builder.start();
    try {
      int status = jvm.waitFor();
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      if (status != 0) {
        throw new AssertionError(
            "The simulation has failed in the JVM with " + place + ":\n" + text);
      }
      return text.lines().toList();
    } finally {
      jvm.destroyForcibly();
    }
  }

  /** Returns this JVM's class path, with its modules and the test classes that are patched in. */
  private String classPath() {
    var own = simulation.getProtectionDomain().getCodeSource();
    return Stream.of(
            own == null ? null : Path.of(URI.create(own.getLocation().toString())).toString(),
            System.getProperty("java.class.path"),
            System.getProperty("jdk.module.path"))
        .filter(Objects::nonNull)
        .collect(Collectors.joining(File.pathSeparator));
  }
}

package io.hotshot4j.runtimesim.app;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program that {@link FreshJvms} starts. */
final class FreshJvm {
  private FreshJvm() {}

  /**
   * Runs a simulation, and writes this JVM's order of {@code Map.of} and the observations to a
   * file. It leaves the file empty if that order is excluded, and writes a failure there before it
   * throws.
   *
   * @param arguments the simulation's class, the file, and the excluded orders
   */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    Path file = Path.of(arguments[1]);
    String order = order();
    if (List.of(arguments).subList(2, arguments.length).contains(order)) {
      write(file, "");
      return;
    }
    try {
      var constructor =
          FreshJvm.class.getClassLoader().loadClass(arguments[0]).getDeclaredConstructor();
      constructor.setAccessible(true);
      var simulation = (ApplicationSimulation<?>) ((Supplier<?>) constructor.newInstance()).get();
      write(
          file,
          Stream.concat(Stream.of(order), simulation.observeFirstSeed().stream())
              .collect(Collectors.joining("\n")));
    } catch (NoSuchMethodException e) {
      write(file, arguments[0] + " must be a static class with a constructor without parameters");
      throw e;
    } catch (ReflectiveOperationException | RuntimeException | Error e) {
      // Failure policy: the starting JVM reports it.
      write(file, e + (e.getCause() == null ? "" : "\nCaused by " + e.getCause()));
      throw e;
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a text that shows where small maps begin to iterate, and in which direction. */
  private static String order() {
    StringBuilder firstKeys = new StringBuilder();
    for (int one = 0; one < 4; one++) {
      for (int other = 0; other < one; other++) {
        firstKeys.append(Map.of(one, "", other, "").keySet().iterator().next());
      }
    }
    return firstKeys.toString();
  }
}

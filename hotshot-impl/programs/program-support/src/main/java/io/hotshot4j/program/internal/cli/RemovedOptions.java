package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.ProgramException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Refuses the options that a command has marked as {@link Removed}. */
final class RemovedOptions {
  /** The advice for each option, by its name without dashes. */
  private final Map<String, String> advice = new TreeMap<>();

  RemovedOptions(CommandSpec command, ProgramNames names) {
    marks(command).forEach(it -> advice.put(it.option().substring(2), names.fill(it.advice())));
  }

  private static Stream<Removed> marks(CommandSpec spec) {
    return Stream.concat(
        Stream.ofNullable(spec.userObject())
            .flatMap(it ->
                Stream.<Class<?>>iterate(it.getClass(), Objects::nonNull, Class::getSuperclass))
            .flatMap(type -> Stream.of(type.getDeclaredAnnotationsByType(Removed.class))),
        spec.mixins().values().stream().flatMap(RemovedOptions::marks));
  }

  /** Returns the names of the removed options, without dashes. */
  Set<String> names() {
    return advice.keySet();
  }

  /**
   * Throws a {@link ProgramException} if a removed option is set.
   *
   * @param prefixes the prefixes of the command's variables
   */
  void refuse(
      List<String> arguments,
      Set<String> prefixes,
      Map<String, String> environment,
      ConfigFile file) {
    for (String name : names()) {
      String option = "--" + name;
      Optional<String> use =
          arguments.stream()
              .filter(word -> word.equals(option) || word.startsWith(option + "="))
              .findFirst()
              .map(_ -> option)
              .or(() ->
                  prefixes.stream()
                      .map(prefix -> KnownVariables.of(prefix, option))
                      .filter(environment::containsKey)
                      .findFirst()
                      .map(variable -> "the environment variable " + variable))
              .or(() ->
                  file.find(name)
                      .or(() -> file.findEmpty(name))
                      .map(setting -> name + " in " + setting.place()));
      if (use.isPresent()) {
        throw new ProgramException(use.get() + " is no longer supported: " + advice.get(name));
      }
    }
  }
}

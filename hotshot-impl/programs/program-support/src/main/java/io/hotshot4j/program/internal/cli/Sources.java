package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.file.FileFaults;
import io.hotshot4j.program.internal.text.Urls;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/**
 * Resolves option values from the command line, environment variables, the {@code --config} file
 * and defaults, in that order of precedence.
 */
public final class Sources implements IDefaultValueProvider, IParameterPreprocessor {
  private static final String COMMAND_LINE = "command line";
  private static final String ENVIRONMENT = "environment";

  /**
   * The delimiter in {@code TAG + option name + TAG + path}, the form in which a path from the
   * environment or the configuration file reaches its converter. Picocli does not tell a converter
   * where a value is from. No argument or path can contain this character.
   */
  private static final String TAG = "\0";

  private final ProgramNames programNames;
  private final Map<String, String> variables;
  private final Map<String, String> environment;
  private final UserPaths paths;
  private ConfigFile file = ConfigFile.NONE;
  private boolean hasJoinedStorage;

  /**
   * Creates the resolver of a program's option values.
   *
   * @param variables maps each option's name to its environment variable
   */
  Sources(ProgramNames names, Map<String, String> variables, Map<String, String> environment) {
    this.programNames = names;
    this.variables = variables;
    this.environment = environment;
    this.paths = new UserPaths(environment, Path.of(""));
  }

  /** Makes a program convert all its paths with {@link UserPaths}. */
  void convertPaths(CommandLine program) {
    CommandSpec spec = program.getCommandSpec();
    program.registerConverter(Path.class, value -> paths.path(written(spec, value)));
    program.registerConverter(Storage.class, value -> paths.storage(written(spec, value)));
  }

  private UserPaths.Written written(CommandSpec program, String value) {
    if (!value.startsWith(TAG)) {
      return UserPaths.Written.argument(value);
    }
    String[] parts = value.split(TAG, 3);
    UserPaths.Written given = written(program.findOption(parts[1])).orElseThrow();
    // Picocli has replaced each ${NAME} by now, with the word null if the variable is not set.
    boolean lacksVariable =
        parts[2].split("null", -1).length > given.text().split("null", -1).length;
    return lacksVariable
        ? given
        : new UserPaths.Written(parts[2], given.mayHaveComment(), given.file());
  }

  private Optional<UserPaths.Written> written(OptionSpec option) {
    return fromEnvironment(option)
        .map(value -> new UserPaths.Written(value, true, Optional.empty()))
        .or(() ->
            fromFile(option)
                .map(line ->
                    new UserPaths.Written(
                        line.value(), !line.isQuoted(), Optional.of(line.file()))));
  }

  private static boolean isPath(OptionSpec option) {
    return option.type().equals(Path.class) || option.type().equals(Storage.class);
  }

  /**
   * Returns the name of an option's environment variable, or "" if it has none. If the option has
   * alternatives, written "A or B", returns the first that is set, or else that whole text.
   */
  String variable(ArgSpec argument) {
    String names =
        argument instanceof OptionSpec option
            ? variables.getOrDefault(option.longestName(), "")
            : "";
    return Stream.of(names.split(" or "))
        .filter(name -> !environment.getOrDefault(name, "").isBlank())
        .findFirst()
        .orElse(names);
  }

  /** Reads the configuration file before any default value is needed. */
  @Override
  public boolean preprocess(
      Stack<String> arguments,
      CommandSpec program,
      @Nullable ArgSpec argument,
      Map<String, Object> info) {
    file = ConfigFile.NONE;
    hasJoinedStorage = false;
    OptionSpec config = program.findOption(ServiceArguments.CONFIG);
    RemovedOptions removed = new RemovedOptions(program, programNames);
    boolean isHelp = arguments.stream().anyMatch(word -> asksForHelp(program, word));
    if (config != null && !isHelp) {
      List<String> names =
          program.options().stream()
              .filter(option -> isSetting(option) && !option.equals(config))
              .map(Sources::name)
              .toList();
      try {
        given(arguments)
            .map(UserPaths.Written::argument)
            .or(() -> written(config))
            .ifPresent(path -> file = ConfigFile.read(paths.path(path), names, removed.names()));
      } catch (TypeConversionException e) {
        throw new ParameterException(
            program.commandLine(), "Invalid value for option '--config': " + e.getMessage(), e);
      } catch (ProgramException e) {
        throw new ParameterException(program.commandLine(), FileFaults.explain(e), e);
      }
      program.options().forEach(option -> refuseEmpty(option, arguments));
      refuseJoinedLines(program, names);
    }
    if (!isHelp) {
      removed.refuse(
          arguments, KnownVariables.prefixes(variables.values(), programNames), environment, file);
    }
    List<String> inOrder = new ArrayList<>(arguments);
    Collections.reverse(inOrder);
    program
        .options()
        .forEach(option -> SecretOptions.check(option, inOrder, written(option), paths));
    return false;
  }

  /**
   * Refuses an option value that ends in another setting, as after appending to a file that has no
   * final newline. A data directory that already has such a name is accepted, because it holds the
   * newest record of what the node has signed.
   */
  private void refuseJoinedLines(CommandSpec program, List<String> names) {
    Pattern joined =
        Pattern.compile(
            "(?i:%s)\\s+=\\s*\\S|(?:%s)="
                .formatted(
                    String.join("|", names),
                    variables.isEmpty()
                        ? "(?!)"
                        : String.join("|", variables.values()).replace(" or ", "|")));
    for (OptionSpec option : program.options()) {
      Optional<UserPaths.Written> value = written(option).filter(UserPaths.Written::mayHaveComment);
      if (value.isEmpty() || !joined.matcher(value.get().text()).find()) {
        continue;
      }
      if (!option.type().equals(Storage.class) || !paths.holdsState(value.get())) {
        throw new ParameterException(
            program.commandLine(),
            "the value of %s in %s ends in another setting: put each setting on its own line, or quote the value in the file of --config"
                .formatted(name(option), place(option).orElseThrow()));
      }
      hasJoinedStorage = true;
    }
  }

  /**
   * Refuses an empty value for a {@code NotEmpty} option, so that a template whose variable was not
   * filled in cannot turn a protection off.
   */
  private void refuseEmpty(OptionSpec option, List<String> arguments) {
    String name = option.longestName();
    if (!isMarked(option, NotEmpty.class)
        || defaultValue(option) != null
        || arguments.stream().anyMatch(word -> word.equals(name) || word.startsWith(name + "="))) {
      return;
    }
    Optional<String> place = emptyPlace(option);
    if (place.isPresent()) {
      throw new ParameterException(
          option.command().commandLine(),
          place.get() + " is empty: name a file, or remove it to run without " + name);
    }
  }

  /**
   * Returns, for a message, the environment variable or configuration line that sets an option to
   * the empty string, if any. Call it only for an option that has no other value.
   */
  private Optional<String> emptyPlace(OptionSpec option) {
    return environment.containsKey(variable(option))
        ? Optional.of("the environment variable " + variable(option))
        : file.findEmpty(name(option)).map(setting -> name(option) + " in " + setting.place());
  }

  /** Returns a warning for each setting that is accepted, but is probably a mistake. */
  static List<String> warnings(CommandSpec program) {
    if (!(program.defaultValueProvider() instanceof Sources sources)) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>();
    Optional<Path> unanchored = sources.unanchoredStorage(program);
    if (unanchored.isPresent()) {
      warnings.add(
          "storage in the configuration file is relative to the working directory, so a start from"
              + " elsewhere would not find this state: set it to "
              + unanchored.get().toAbsolutePath());
    }
    if (sources.hasJoinedStorage) {
      warnings.add(
          "the name of the data directory ends in a setting that was joined to its line, and that"
              + " setting has no effect. Keep this directory: quote its name, and add the setting"
              + " on a new line. Never return to the earlier directory: its safety record is old,"
              + " so the member could vote twice");
    }
    program.options().stream()
        .filter(option -> isPath(option) && option.getValue() == null)
        .flatMap(option -> sources.emptyPlace(option).stream())
        .map(place -> place + " is empty, so the default applies; fill it in or remove it")
        .forEach(warnings::add);
    return warnings;
  }

  /**
   * Returns the data directory if the configuration file gives it relative to the working
   * directory, so that a start from elsewhere would not find it.
   */
  private Optional<Path> unanchoredStorage(CommandSpec program) {
    OptionSpec option = program.findOption("--storage");
    if (option == null
        || program.commandLine().getParseResult().hasMatchedOption(option)
        || !(option.getValue() instanceof Storage storage)) {
      return Optional.empty();
    }
    UserPaths.Written written = written(option).orElseThrow();
    return storage.directory().filter(path -> paths.dependsOnWorkingDirectory(written, path));
  }

  private static boolean isMarked(OptionSpec option, Class<? extends Annotation> mark) {
    return option.userObject() instanceof AnnotatedElement field && field.isAnnotationPresent(mark);
  }

  private static boolean asksForHelp(CommandSpec program, String word) {
    OptionSpec option = program.findOption(word);
    return option != null && !isSetting(option);
  }

  private static boolean isSetting(OptionSpec option) {
    return !option.usageHelp() && !option.versionHelp();
  }

  private static String name(OptionSpec option) {
    return option.longestName().replaceFirst("^--", "");
  }

  /**
   * Returns the value of {@code --config} on the command line.
   *
   * @param arguments the command line, in reverse order
   */
  private static Optional<String> given(List<String> arguments) {
    for (int i = arguments.size() - 1; i >= 0; i--) {
      String word = arguments.get(i);
      if (word.startsWith(ServiceArguments.CONFIG + "=")) {
        return Optional.of(word.substring(ServiceArguments.CONFIG.length() + 1));
      }
      if (word.equals(ServiceArguments.CONFIG) && i > 0) {
        return Optional.of(arguments.get(i - 1));
      }
    }
    return Optional.empty();
  }

  @Override
  public @Nullable String defaultValue(ArgSpec argument) {
    String value = value(argument);
    return value != null && argument instanceof OptionSpec option && isPath(option)
        ? TAG + option.longestName() + TAG + value
        : value;
  }

  private @Nullable String value(ArgSpec argument) {
    return fromEnvironment(argument)
        .or(() -> fromFile(argument).map(ConfigFile.Setting::value))
        .orElse(null);
  }

  /**
   * Returns an option's value from the environment. It is stripped, because files of variables that
   * were saved on Windows leave a carriage return at the end.
   */
  private Optional<String> fromEnvironment(ArgSpec argument) {
    return Optional.of(environment.getOrDefault(variable(argument), "").strip())
        .filter(value -> !value.isEmpty());
  }

  private Optional<ConfigFile.Setting> fromFile(ArgSpec argument) {
    return argument instanceof OptionSpec option ? file.find(name(option)) : Optional.empty();
  }

  /** Describes the environment variable or configuration line that sets an option, if any. */
  Optional<String> place(ArgSpec argument) {
    return fromEnvironment(argument)
        .map(value -> "the environment variable " + variable(argument))
        .or(() -> fromFile(argument).map(ConfigFile.Setting::place));
  }

  /**
   * Returns the name of an option if the user has set it. Unless it was set on the command line,
   * the name is followed by the environment variable or configuration line.
   */
  public static Optional<String> whereSet(CommandSpec program, String name) {
    if (program.commandLine().getParseResult().hasMatchedOption(name)) {
      return Optional.of(name);
    }
    return program.defaultValueProvider() instanceof Sources sources
        ? sources.place(program.findOption(name)).map(place -> name + " (from " + place + ")")
        : Optional.empty();
  }

  /** Returns the settings that differ from their defaults, grouped by source. */
  public static String inForce(CommandSpec program) {
    return program.defaultValueProvider() instanceof Sources sources
        ? sources.inForce(program.commandLine().getParseResult())
        : "";
  }

  private String inForce(ParseResult parsed) {
    Map<String, List<String>> said = new LinkedHashMap<>();
    for (OptionSpec option : parsed.commandSpec().options()) {
      @Nullable OptionSpec given = parsed.matchedOption(option.longestName());
      @Nullable String value =
          given == null ? value(option) : String.join(",", given.originalStringValues());
      if (value != null && !value.equals(option.defaultValue())) {
        String source =
            given != null
                ? COMMAND_LINE
                : fromEnvironment(option).isPresent()
                    ? ENVIRONMENT
                    : fromFile(option).map(ConfigFile.Setting::file).map(Path::toString).orElse("");
        said.computeIfAbsent(source, key -> new ArrayList<>())
            .add(option.longestName() + " " + shown(option, value));
      }
    }
    return said.entrySet().stream()
        .map(source -> String.join(", ", source.getValue()) + " (" + source.getKey() + ")")
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns a value for the log, with secrets hidden. URLs are cut to their origin, because L1
   * providers put API keys in the path.
   */
  private static String shown(OptionSpec option, String value) {
    boolean mayBePassword =
        SecretOptions.isPasswordFile(option)
            && option.getValue() instanceof Path path
            && !Files.exists(path);
    return isMarked(option, Secret.class) || mayBePassword
        ? "(secret)"
        : Urls.origins(value.replaceAll("\\p{Cntrl}", " "));
  }
}

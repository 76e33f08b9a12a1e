package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.file.FileFaults;
import io.hotshot4j.program.internal.text.Urls;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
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
   * The start of {@code TAG + option name}, which a path's converter gets in place of a value from
   * the environment or the configuration file. Picocli does not tell a converter where a value is
   * from. No argument can contain this character.
   */
  private static final String TAG = "\0";

  private final ProgramNames programNames;
  private final Map<String, String> variables;
  private final Map<String, String> environment;
  private final UserPaths paths;
  private ConfigFile file = ConfigFile.NONE;

  /**
   * Creates the resolver of a program's option values.
   *
   * @param variables maps each option's name to its environment variable
   */
  Sources(ProgramNames names, Map<String, String> variables, Map<String, String> environment) {
    this.programNames = names;
    this.variables = variables;
    this.environment = Kubernetes.withoutServices(environment, variables.values());
    this.paths = new UserPaths(environment, Path.of(""));
  }

  /** Makes a program convert all its paths with {@link UserPaths}. */
  void convertPaths(CommandLine program) {
    CommandSpec spec = program.getCommandSpec();
    program.registerConverter(Path.class, value -> paths.path(written(spec, value)));
    program.registerConverter(Storage.class, value -> paths.storage(written(spec, value)));
    program.registerConverter(Observers.class, value -> paths.observers(written(spec, value)));
  }

  private UserPaths.Written written(CommandSpec program, String value) {
    return value.startsWith(TAG)
        ? written(program.findOption(value.substring(1))).orElseThrow()
        : UserPaths.Written.argument(value);
  }

  private Optional<UserPaths.Written> written(OptionSpec option) {
    return fromEnvironment(option)
        .map(UserPaths.Written::variable)
        .or(() -> fromFile(option).map(UserPaths.Written::setting));
  }

  private static boolean isPath(OptionSpec option) {
    return List.of(Path.class, Storage.class, Observers.class).contains(option.type());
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

  /** Checks the variables and reads the configuration file, before any default value is needed. */
  @Override
  public boolean preprocess(
      Stack<String> stack,
      CommandSpec program,
      @Nullable ArgSpec argument,
      Map<String, Object> info) {
    List<String> arguments = List.copyOf(stack.reversed());
    file = ConfigFile.NONE;
    if (arguments.stream().noneMatch(word -> asksForHelp(program, word))) {
      RemovedOptions removed = new RemovedOptions(program, programNames);
      KnownVariables known = new KnownVariables(variables, programNames);
      try {
        readFile(program, arguments, removed.names());
        removed.refuse(arguments, known.prefixes(), environment, file);
        known.check(environment);
      } catch (ProgramException e) {
        throw new ParameterException(program.commandLine(), FileFaults.explain(e), e);
      }
      program.options().forEach(option -> refuseEmptyPath(option, arguments));
    }
    program
        .options()
        .forEach(option -> SecretOptions.check(option, arguments, written(option), paths));
    UrlPasswords.refuse(program, arguments, this::variable);
    return false;
  }

  private void readFile(CommandSpec program, List<String> arguments, Set<String> removed) {
    OptionSpec config = program.findOption(ServiceArguments.CONFIG);
    if (config == null) {
      return;
    }
    List<String> names =
        program.options().stream()
            .filter(option -> isSetting(option) && !option.equals(config))
            .map(Sources::name)
            .toList();
    try {
      given(arguments)
          .map(UserPaths.Written::argument)
          .or(() -> written(config))
          .ifPresent(path -> file = ConfigFile.read(paths.path(path), names, removed));
    } catch (TypeConversionException e) {
      throw new ProgramException("Invalid value for option '--config': " + e.getMessage(), e);
    }
  }

  /**
   * Refuses a path that is only set to the empty string, as by a template that was not filled in.
   * The default would turn a protection off, or give the node another key or data directory.
   */
  private void refuseEmptyPath(OptionSpec option, List<String> arguments) {
    if (!isPath(option)
        || value(option) != null
        || arguments.stream().anyMatch(word -> Programs.names(option, word))) {
      return;
    }
    Optional<String> place =
        environment.containsKey(variable(option))
            ? Optional.of("the environment variable " + variable(option))
            : file.findEmpty(name(option)).map(setting -> name(option) + " in " + setting.place());
    if (place.isPresent()) {
      throw new ParameterException(
          option.command().commandLine(),
          place.get()
              + " is empty: name a path, or remove it to run without "
              + option.longestName());
    }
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

  /** Returns the value of {@code --config} on the command line. */
  private static Optional<String> given(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i);
      if (word.startsWith(ServiceArguments.CONFIG + "=")) {
        return Optional.of(word.substring(ServiceArguments.CONFIG.length() + 1));
      }
      if (word.equals(ServiceArguments.CONFIG) && i + 1 < arguments.size()) {
        return Optional.of(arguments.get(i + 1));
      }
    }
    return Optional.empty();
  }

  @Override
  public @Nullable String defaultValue(ArgSpec argument) {
    String value = value(argument);
    if (value == null) {
      return null;
    }
    // Picocli replaces ${NAME} in a default value, and $$ by $.
    return argument instanceof OptionSpec option && isPath(option)
        ? TAG + option.longestName()
        : value.replace("$", "$$");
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
        .map(_ -> "the environment variable " + variable(argument))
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
        said.computeIfAbsent(source, _ -> new ArrayList<>())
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
    boolean isSecret =
        option.userObject() instanceof AnnotatedElement field
            && field.isAnnotationPresent(Secret.class);
    return isSecret || mayBePassword
        ? "(secret)"
        : Urls.origins(value.replaceAll("\\p{Cntrl}", " "));
  }
}

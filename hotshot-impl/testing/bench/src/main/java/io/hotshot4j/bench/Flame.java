package io.hotshot4j.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code hotshot-impl/testing/bench/flame}: where the CPU goes, as a picture. */
@Command(
    name = "flame",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Draws the stacks of one or more processes as one flame graph, SVG on standard output.",
      "async-profiler collects them while 'run --processes' measures:",
      "  asprof -e itimer -i 1ms -t -d 20 -o collapsed -f FILE PID"
    })
final class Flame implements Callable<Integer> {
  @Spec
  @SuppressWarnings("NullAway.Init") // set by the command line parser
  private CommandSpec spec;

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description = "Collapsed stacks: frames with ; between them, a space, the number of samples.")
  private List<Path> files = List.of();

  @Option(
      names = "--title",
      paramLabel = "TEXT",
      defaultValue = "CPU time",
      description = "What was measured (${DEFAULT-VALUE}).")
  private String title = "";

  private Flame() {}

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Flame()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    FlameGraph graph = new FlameGraph();
    for (Path file : files) {
      if (!Files.isReadable(file)) {
        throw new ParameterException(spec.commandLine(), "There is no file to read at " + file);
      }
      int number = 0;
      for (String line : Files.readAllLines(file)) {
        number++;
        if (!graph.add(line)) {
          throw new ParameterException(
              spec.commandLine(),
              "%s:%d is not a collapsed stack, 'frame;frame 12'".formatted(file, number));
        }
      }
    }
    System.out.print(graph.svg(title));
    return 0;
  }
}

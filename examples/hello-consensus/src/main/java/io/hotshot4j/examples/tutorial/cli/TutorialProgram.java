package io.hotshot4j.examples.tutorial.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.support.internal.file.FileTrees;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Pastes the tutorial's commands into Bash, and checks their output. It changes only the ports and
 * the repository's path, and uses its own class path in place of Maven.
 */
public final class TutorialProgram {
  private static final String HELP =
      """
      Usage: demo --exchange [--port PORT]
      Follows doc/rollups/tutorial.md in .state/demo-exchange. It starts anvil as L1 and four nodes of
      an exchange. Two wallets deposit, trade, withdraw and claim, and their balances are
      printed and checked. Then it stops. Requires Bash, curl, and Node.js 26 or later.
        --port PORT   First of 9 consecutive ports. [default: 20000, or 20100 ... if one is in use]
        -h, --help    Show this help.\
      """;
  static final int PORTS = 9;
  private static final int STEP_SECONDS = 600;
  private static final int STOP_SECONDS = 20;
  private static final String END = "-- end of step --";

  /** A background job stands for the first terminal. It ignores Ctrl-C, so the shell stops it. */
  private static final String PRELUDE =
      """
      trap 'kill $(jobs -p) 2> /dev/null; wait' EXIT
      mvn() {
        [ "$2 $3 ${4%=*}" = 'compile exec:java -Dexec.args' ] || return 0
        quick=-XX:TieredStopAtLevel=1
        javac -J$quick -proc:none -d target/classes src/main/java/*.java || exit
        java $quick Exchange ${4#*=} --port $port &> dev.log &
        until grep -qs ^ready dev.log || ! kill -0 $! 2> /dev/null; do sleep 0.5; done
        cat dev.log
      }
      """;

  private TutorialProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) throws InterruptedException {
    String line = String.join(" ", arguments).replace('=', ' ');
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.remove("--exchange");
    if (words.contains("--help") || words.contains("-h")) {
      System.out.println(HELP);
      return;
    }
    if (!String.join(" ", words).matches("|--port [1-9]\\d{0,4}")) {
      System.err.println("demo: unexpected '" + String.join(" ", words) + "'\n" + HELP);
      System.exit(2);
    }
    try {
      int port = words.size() == 2 ? Integer.parseInt(words.get(1)) : firstFreePort();
      Path root = Path.of(System.getProperty("hotshot4j.bin", "examples/bin"), "../..");
      follow(root, root.resolve(".state").toAbsolutePath().normalize(), port);
    } catch (IOException | IllegalStateException e) {
      System.err.println("demo: " + e.getMessage());
      System.exit(1);
    }
  }

  private static void follow(Path root, Path state, int port)
      throws IOException, InterruptedException {
    if (!areFree(port)) {
      throw new IOException(
          "ports %d to %d are not all free; choose another --port"
              .formatted(port, port + PORTS - 1));
    }
    String text = Files.readString(root.resolve("doc/rollups/tutorial.md"));
    text =
        Pattern.compile(":(854[56])")
            .matcher(text)
            .replaceAll(it -> ":" + (port + Integer.parseInt(it.group(1)) - 8545));
    Page page = Page.parse(text.replace("../hotshot4j", "\"$root\""));
    System.out.println("installing anvil (first run only) ...");
    Path anvil = Tools.anvil(state.resolve("tools"));
    Path work = state.resolve("demo-exchange");
    prepare(work, page);

    var builder = new ProcessBuilder("bash").directory(work.toFile()).redirectErrorStream(true);
    Path jdk = Path.of(System.getProperty("java.home"), "bin");
    builder
        .environment()
        .merge("PATH", jdk + ":" + anvil.getParent(), (old, own) -> own + ":" + old);
    builder
        .environment()
        .putAll(
            Map.of(
                "root", "" + root.toAbsolutePath(), "port", "" + port, "CLASSPATH", classPath()));
    Process shell = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(shell)));
    try (Writer input = shell.outputWriter(UTF_8);
        BufferedReader output = shell.inputReader(UTF_8)) {
      input.write(PRELUDE);
      for (Page.Step step : page.steps()) {
        System.out.println("\n== " + step.heading());
        input.write("{\n" + step.commands() + "} < /dev/null; echo '" + END + "'\n");
        input.flush();
        step.check(read(shell, output));
      }
    } catch (IllegalStateException e) {
      throw new IllegalStateException(e.getMessage() + "; the logs are in " + work, e);
    } finally {
      stop(shell);
    }
    System.out.println("all results are as expected; doc/rollups/tutorial.md explains each step");
  }

  /** Prints and returns the output of one step. */
  private static List<String> read(Process shell, BufferedReader output) throws IOException {
    var done =
        new CompletableFuture<Boolean>().completeOnTimeout(false, STEP_SECONDS, TimeUnit.SECONDS);
    var _ =
        done.thenAccept(isInTime -> {
          if (!isInTime) {
            stop(shell);
          }
        });
    List<String> lines = new ArrayList<>();
    try {
      for (String line = output.readLine(); !END.equals(line); line = output.readLine()) {
        if (line == null) {
          throw new IllegalStateException(
              done.isDone() ? "this step has taken " + STEP_SECONDS + " s" : "stopped");
        }
        System.out.println(line);
        lines.add(line);
      }
    } finally {
      done.complete(true);
    }
    return lines;
  }

  private static void stop(Process shell) {
    List<ProcessHandle> all =
        Stream.concat(Stream.of(shell.toHandle()), shell.descendants()).toList();
    shell.children().forEach(ProcessHandle::destroy); // Lets the rollup delete its state.
    shell.toHandle().destroy();
    all.stream()
        .map(it -> it.onExit().completeOnTimeout(it, STOP_SECONDS, TimeUnit.SECONDS))
        .toList()
        .forEach(CompletableFuture::join);
    all.forEach(ProcessHandle::destroyForcibly);
    shell.onExit().join();
  }

  private static void prepare(Path work, Page page) throws IOException {
    FileTrees.delete(work);
    for (var file : page.files().entrySet()) {
      Files.writeString(withParent(work.resolve(file.getKey())), file.getValue());
    }
  }

  private static String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(joining(":", "target/classes:", ""));
  }

  private static Path withParent(Path file) throws IOException {
    Path parent = file.resolveSibling("");
    Files.createDirectories(parent);
    return file;
  }

  private static int firstFreePort() {
    return IntStream.range(200, 300)
        .map(it -> it * 100)
        .filter(TutorialProgram::areFree)
        .findFirst()
        .orElse(20000);
  }

  private static boolean areFree(int first) {
    try {
      for (int port = first; port < first + PORTS; port++) {
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      }
      return true;
    } catch (IOException | IllegalArgumentException _) {
      return false;
    }
  }
}

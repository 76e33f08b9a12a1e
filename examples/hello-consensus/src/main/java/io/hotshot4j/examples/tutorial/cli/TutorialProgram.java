package io.hotshot4j.examples.tutorial.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.hotshot4j.examples.contracts.Tools;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Pastes the tutorial's commands into Bash, and checks their output. It changes only the first
 * port, and compiles against its own class path in place of Maven.
 */
public final class TutorialProgram {
  private static final String HELP =
      """
      Usage: demo --exchange [--port PORT]
      Follows doc/guide/tutorial.md in .state/demo-exchange. It starts anvil as L1 and four nodes of
      an exchange. Two wallets deposit, trade and withdraw, and their balances on both chains are
      printed and checked. Then it stops. Requires Bash, curl, and Node.js 20 or later or anvil.
        --port PORT   First of 9 consecutive ports. [default: 20000, or 20100 ... if one is in use]
        -h, --help    Show this help.""";
  static final int PORTS = 9;
  private static final int STEP_SECONDS = 180;
  private static final String END = "-- end of step --";

  /** A background job ignores Ctrl-C, so the shell stops its jobs. */
  private static final String PRELUDE =
      """
      trap 'kill $(jobs -p) 2> /dev/null; wait' EXIT
      mvn() { [ "$2" != compile ] || javac -proc:none -d target/classes -cp 'target/dependency/*' src/main/java/*; }
      """;

  private TutorialProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) throws InterruptedException {
    List<String> words = new ArrayList<>(List.of(String.join(" ", arguments).split("[ =]")));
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
      follow(root, Path.of(System.getProperty("hotshot4j.state", ".state")), port);
    } catch (IOException | IllegalStateException e) {
      System.err.println("demo: " + e.getMessage());
      System.exit(1);
    }
  }

  static void follow(Path root, Path state, int port) throws IOException, InterruptedException {
    if (!areFree(port)) {
      throw new IOException(
          "ports %d to %d are not all free; choose another --port"
              .formatted(port, port + PORTS - 1));
    }
    Page page = Page.parse(Files.readString(root.resolve("doc/guide/tutorial.md")));
    System.out.println("installing anvil (first run only) ...");
    Path anvil = Tools.anvil(state.resolve("tools"));
    Path work = state.resolve("demo-exchange");
    prepare(work, page);

    var builder = new ProcessBuilder("bash").directory(work.toFile()).redirectErrorStream(true);
    Path jdk = Path.of(System.getProperty("java.home"), "bin");
    builder
        .environment()
        .merge("PATH", jdk + ":" + anvil.getParent(), (old, own) -> own + ":" + old);
    builder.environment().remove("PAYER");
    Process shell = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(shell)));
    try (Writer input = shell.outputWriter(UTF_8);
        BufferedReader output = shell.inputReader(UTF_8)) {
      input.write(PRELUDE);
      for (Page.Step step : page.steps()) {
        System.out.println("\n== " + step.heading());
        String commands = step.commands().replaceFirst("(?m)^port=\\d+", "port=" + port);
        input.write("{\n" + commands + "} < /dev/null; echo '" + END + "'\n");
        input.flush();
        step.check(read(shell, output));
      }
    } catch (IllegalStateException e) {
      throw new IllegalStateException(e.getMessage() + "; the logs are in " + work, e);
    } finally {
      stop(shell);
    }
    System.out.println("all results are as expected; doc/guide/tutorial.md explains each step");
  }

  /** Prints and returns the output of one step. */
  private static List<String> read(Process shell, BufferedReader output) throws IOException {
    var done =
        new CompletableFuture<Boolean>().completeOnTimeout(false, STEP_SECONDS, TimeUnit.SECONDS);
    var unused =
        done.thenAccept(
            isInTime -> {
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
    all.forEach(ProcessHandle::destroyForcibly);
    shell.onExit().join();
  }

  private static void prepare(Path work, Page page) throws IOException {
    if (Files.exists(work)) {
      try (Stream<Path> old = Files.walk(work)) {
        for (Path file : old.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
    for (var file : page.files().entrySet()) {
      Files.writeString(withParent(work.resolve(file.getKey())), file.getValue());
    }
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toUri().toString())
            .collect(joining(" "));
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
    Path jar = withParent(work.resolve("target/dependency/all.jar"));
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
  }

  private static Path withParent(Path file) throws IOException {
    Path parent = file.resolveSibling("");
    if (!Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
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
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }
}

package io.hotshot4j.harness;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the recipes of the guides in a shell, as if on a machine of their own. It changes only this:
 *
 * <ul>
 *   <li>Absolute paths move below the machine's directory.
 *   <li>Hosts become the loopback address, and each port of each machine becomes a free port.
 *   <li>The key in the CDN server's URL becomes that of the site's server.
 *   <li>{@code ssh NAME.example COMMAND} becomes the command, with that machine's paths.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class Machine {
  private static final String LOOPBACK = "127.0.0.1";

  /** A shell that fails must not leave its background jobs running. */
  private static final String END_JOBS =
      "trap 'for job in $(jobs -pr); do kill -9 $job; done' EXIT";

  private static final Pattern PLACE =
      Pattern.compile(
          String.join(
              "|",
              "ssh ([\\w-]+)\\.example (.*)",
              "([\\w-]+\\.example|localhost|0\\.0\\.0\\.0|\\[2001:db8:[\\w:]+]):(\\d+)",
              "(?<=-p |sequencer-|port |port = |--listen |(?:port in )(?:\\d{5} ){0,9})(\\d{4,5})\\b",
              "(?<=[\\s=\"'])/(?!dev/null)(?=[a-z])",
              "0\\.0\\.0\\.0"));

  /** What would be left of an address that {@link #PLACE} does not know. */
  private static final Pattern ELSEWHERE =
      Pattern.compile(
          "\\.example|\\bssh |\\b(?!127\\.0\\.0\\.1\\b)\\d+(\\.\\d+){3}"
              + "|://(?!(\\S*@)?(127\\.0\\.0\\.1|localhost):\\d)");

  private final Site site;
  private final String name;
  private final Path root;
  private final Map<Integer, Integer> ports = new ConcurrentHashMap<>();
  private final Map<String, String> environment = new HashMap<>(Map.of("no_proxy", "*"));
  private final List<Program> shells = new ArrayList<>();
  private Path directory;

  Machine(Site site, String name, Path root) {
    this.site = site;
    this.name = name;
    this.root = root;
    this.directory = root.resolve("hotshot4j");
    environment.put("XDG_STATE_HOME", root.resolve("home/.local/state").toString());
    try {
      install(Program.launchers().resolve("../..").toRealPath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Copies the launchers, because the demos keep their state beside them. */
  private void install(Path source) throws IOException {
    Files.createDirectories(path("/var/lib"));
    Files.createDirectories(directory.resolve("examples/bin"));
    try (Stream<Path> launchers = Files.list(source.resolve("examples/bin"))) {
      for (Path file :
          Stream.concat(launchers, Stream.of(source.resolve("examples/demo"))).toList()) {
        Files.copy(file, directory.resolve(source.relativize(file)), COPY_ATTRIBUTES);
      }
    }
    for (String built : List.of("examples/sequencer", "hotshot-impl")) {
      Files.createSymbolicLink(directory.resolve(built), source.resolve(built));
    }
  }

  /** Returns where a path of this machine is. A relative one is in the working directory. */
  public Path path(String path) {
    return path.startsWith("/") ? root.resolve(path.substring(1)) : directory.resolve(path);
  }

  /** Changes the working directory, which is at first that of the repository. */
  public Machine cd(String path) {
    directory = path(path);
    return this;
  }

  /** Sets a variable for later recipes. */
  public Machine set(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  /** Returns the port that stands for one in the guides. */
  public int port(int written) {
    return ports.computeIfAbsent(written, _ -> ProcessNetwork.freePort());
  }

  /** Lets a server that the test has started stand for a port in the guides. */
  public void serve(int written, int port) {
    ports.put(written, port);
  }

  /** Returns the HTTP API at a port in the guides. */
  public NodeApi api(int written) {
    return new NodeApi(Hosts.NO_NODE, port(written));
  }

  /** Returns the text of a file. */
  public String read(String path) {
    try {
      return Files.readString(path(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a file, and creates its directory. */
  public void write(String path, String text) {
    try {
      Files.createDirectories(path(path).resolveSibling(""));
      Files.writeString(path(path), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the text of a block as this machine runs or stores it. */
  public String localize(Recipe recipe) {
    String text = localize(site.withCdnKey(recipe.text()));
    Matcher left = ELSEWHERE.matcher(text);
    if (left.find()) {
      throw new ScenarioException(
          "'%s' in %s leads to no machine of the test; write NAME.example:PORT in\n%s"
              .formatted(left.group(), recipe.page(), recipe.text()));
    }
    return text;
  }

  private String localize(String text) {
    return PLACE.matcher(text).replaceAll(place -> Matcher.quoteReplacement(localize(place)));
  }

  private String localize(MatchResult place) {
    if (place.group(1) != null) {
      return site.machine(place.group(1)).localize(place.group(2));
    }
    String host = place.group(3);
    if (host != null) {
      Machine machine = host.endsWith(".example") ? site.machine(host.split("\\.")[0]) : this;
      // A node's second address must differ from its first.
      return (host.startsWith("[") ? "localhost" : LOOPBACK)
          + ":"
          + machine.port(Integer.parseInt(place.group(4)));
    }
    if (place.group(5) != null) {
      return "" + port(Integer.parseInt(place.group(5)));
    }
    return place.group().equals("/") ? root + "/" : LOOPBACK;
  }

  /** Runs a recipe to its end, and requires that each of its commands succeeds. */
  public Program run(Recipe recipe) {
    return start(recipe).awaitSuccess();
  }

  /** Starts a recipe and returns its shell at once. The shell waits for its background jobs. */
  public Program start(Recipe recipe) {
    String script =
        "%s\ncd '%s/hotshot4j'\n%scd '%s'\n%swait\n"
            .formatted(
                END_JOBS,
                root,
                Recipe.of("network/deploy.md", "export PATH=").text(),
                directory,
                localize(recipe).replace(" ~/", " " + root + "/home/"));
    List<String> command = List.of("bash", "-euo", "pipefail", "-c", script);
    Path log = root.resolve(shells.size() + ".log");
    Program shell =
        new Program(
            name + ": " + recipe.text().strip() + "\n",
            log,
            root.resolve(shells.size() + ".out"),
            () -> command);
    shells.add(shell);
    shell.start(environment);
    return shell;
  }

  /**
   * Sends SIGTERM to the program that the only running recipe waits for, and returns its status.
   */
  public int stop() {
    List<Program> running = shells.stream().filter(Program::isAlive).toList();
    if (running.size() != 1) {
      throw new ScenarioException(name + " runs " + running.size() + " recipes; must be one");
    }
    children(running.getFirst()).forEach(ProcessHandle::destroy);
    return running.getFirst().awaitEnd();
  }

  /** Kills all that the recipes have started, and waits until it has ended. */
  public void kill() {
    for (Program shell : shells) {
      // The shell lives on, because it has to collect the exit status of its children.
      Eventually.until(
          name + " is down",
          () -> {
            children(shell).forEach(ProcessHandle::destroyForcibly);
            return !shell.isAlive();
          });
    }
  }

  private static Stream<ProcessHandle> children(Program shell) {
    return shell.pid().stream()
        .boxed()
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .flatMap(ProcessHandle::descendants);
  }
}

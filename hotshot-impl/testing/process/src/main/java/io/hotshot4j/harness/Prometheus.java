package io.hotshot4j.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The real Prometheus with a copy of our alert rules. Every time in them, and how often it looks,
 * is divided by a pace: what takes an operator ten minutes to learn takes a test half a one.
 */
public final class Prometheus implements AutoCloseable {
  private static final Path RULES = Program.launchers().resolve("../monitoring/alerts.yml");

  /** How often an operator's looks, and what the rules are written for. */
  private static final long SCRAPE_MILLIS = 15_000;

  /** The interval is also the timeout, which a busy host must meet. */
  private static final long MIN_SCRAPE_MILLIS = 750;

  private static final Pattern TIME = Pattern.compile("(for: |offset |\\[)(\\d+)([sm])\\b");
  private static final Pattern NAME = Pattern.compile("- alert: (\\w+)");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http = HttpClient.newHttpClient();
  private final int port = ProcessNetwork.freePort();
  private final Program program;
  private final Map<String, Set<String>> groups = new TreeMap<>();

  /**
   * An alert that Prometheus has.
   *
   * @param name of its rule
   * @param isFiring whether it is told; it is pending if not
   * @param labels whom it is about
   * @param text what an operator reads
   */
  public record Alert(String name, boolean isFiring, JsonNode labels, String text) {}

  /**
   * Begins to look.
   *
   * @param directory for its files
   * @param pace how much faster than an operator's
   * @param jobs the ports to ask, by the name of their job
   */
  public Prometheus(Path directory, int pace, Map<String, List<Integer>> jobs) {
    try {
      String rules = Files.readString(RULES);
      for (String group : rules.split("- name: ", -1)) {
        NAME.matcher(group)
            .results()
            .forEach(found ->
                groups
                    .computeIfAbsent(group.lines().findFirst().orElseThrow(), _ -> new TreeSet<>())
                    .add(found.group(1)));
      }
      Path config = directory.resolve("prometheus.yml");
      Files.writeString(directory.resolve("alerts.yml"), faster(rules, pace));
      Files.writeString(
          config, config(Math.max(MIN_SCRAPE_MILLIS, SCRAPE_MILLIS / pace) + "ms", jobs));
      program =
          new Program(
              "prometheus",
              directory.resolve("prometheus.log"),
              List.of(
                  "prometheus",
                  "--config.file=" + config,
                  "--storage.tsdb.path=" + directory.resolve("prometheus"),
                  "--web.listen-address=127.0.0.1:" + port));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    program.start();
  }

  /** Returns why it cannot run here, if it cannot. */
  public static Optional<String> obstacle() {
    return Program.isInstalled("prometheus")
        ? Optional.empty()
        : Optional.of("Prometheus is not installed (package prometheus)");
  }

  /** The rules with all times divided. */
  private static String faster(String rules, int pace) {
    return TIME.matcher(rules)
        .replaceAll(time -> {
          long seconds = Long.parseLong(time.group(2)) * (time.group(3).equals("m") ? 60 : 1);
          return time.group(1) + seconds * 1000 / pace + "ms";
        });
  }

  private String config(String often, Map<String, List<Integer>> jobs) {
    StringBuilder config =
        new StringBuilder(
            """
            global: {scrape_interval: %1$s, scrape_timeout: %1$s, evaluation_interval: %1$s}
            rule_files: [alerts.yml]
            scrape_configs:
              - {job_name: prometheus, static_configs: [{targets: ['127.0.0.1:%2$d']}]}
            """
                .formatted(often, port));
    jobs.forEach((job, ports) ->
        config.append(
            "  - {job_name: %s, static_configs: [{targets: %s}]}%n"
                .formatted(
                    job, ports.stream().map(target -> "'127.0.0.1:" + target + "'").toList())));
    return config.toString();
  }

  /** The names of all rules, by their group. */
  public Map<String, Set<String>> names() {
    return groups;
  }

  /** What is pending or firing now. */
  public List<Alert> alerts() {
    List<Alert> alerts = new ArrayList<>();
    for (JsonNode alert : ask("alerts").path("alerts")) {
      alerts.add(
          new Alert(
              alert.path("labels").path("alertname").asString(""),
              alert.path("state").asString("").equals("firing"),
              alert.path("labels"),
              alert.path("annotations").toString()));
    }
    return alerts;
  }

  /** How often it has judged the rules. */
  public double evaluations() {
    return value("min(prometheus_rule_group_iterations_total)");
  }

  /** What a query of one value gives; 0 if there is none. */
  public double value(String query) {
    return ask("query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
        .path("result")
        .path(0)
        .path("value")
        .path(1)
        .asDouble(0);
  }

  private JsonNode ask(String what) {
    URI uri = URI.create("http://127.0.0.1:" + port + "/api/v1/" + what);
    try {
      var request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(10)).build();
      return JSON.readTree(http.send(request, BodyHandlers.ofString()).body()).path("data");
    } catch (IOException | JacksonException e) {
      if (!program.isAlive()) {
        throw new ScenarioException("prometheus has ended:\n" + program.log(), e);
      }
      return JSON.missingNode();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException("interrupted", e);
    }
  }

  @Override
  public void close() {
    program.close();
  }
}

package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** The dashboard and the alert rules work at Prometheus' default of one sample a minute. */
@Tag("slow")
class ScrapeIntervalTest {
  private static final Path MONITORING = Path.of("..", "monitoring").toAbsolutePath();
  private static final List<Path> RULES =
      List.of(MONITORING.resolve("alerts.yml"), MONITORING.resolve("evm-alerts.yml"));
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String FIRING = "count(ALERTS{alertstate='firing'%s}) or vector(0)";

  /** A series, its samples on a healthy network, and its samples when everything is wrong. */
  private static final String SERIES =
      """
      up{job="sequencer"}             | 1x40      | 0x40
      hotshot_ready                   | 1x40      | 0x40
      hotshot_stalled                 | 0x40      | 1x40
      hotshot_height_decided          | 0+60x40   | 7x40
      hotshot_height_applied          | 0+60x40   | 7x40
      hotshot_height_certified        | 1+60x40   | 500x40
      hotshot_pool_waiting            | 5x40      | 5x40
      hotshot_pool_transactions       | 5x40      | 5x40
      hotshot_members                 | 4x40      | 4x40
      hotshot_members_present         | 4x40      | 2x40
      hotshot_epoch                   | 2x40      | 2x40
      hotshot_protocol_version        | 1x40      | 2x40
      hotshot_protocol_supported      | 1x40      | 0x40
      hotshot_change_pending_seconds  | 0x29 40x9 | 60+60x40
      hotshot_change_missing          | 1x40      | 1x40
      hotshot_peers                   | 3x40      | 1x40
      hotshot_views_given_up_total    | 1x40      | 0+1x40
      hotshot_turns_given_up_total    | 1x40      | 0+1x40
      hotshot_leader_failures_total   | 1x40      | 0+1x40
      hotshot_contradictions_total    | 0x40      | 1x40
      hotshot_frames_rejected_total   | 0x40      | 0x40
      hotshot_votes_total             | 0+60x40   | 7x40
      hotshot_step_seconds_bucket{le="0.1"}  | 0+50x40 | 7x40
      hotshot_step_seconds_bucket{le="+Inf"} | 0+60x40 | 7x40
      hotshot_state_hook_failures_total | 2x40    | 0+1x40
      hotshot_state_upgrade_pending   | 0x29 1x9  | 1x40
      hotshot_l1_active               | 1x40      | 1x40
      hotshot_l1_age_seconds          | 1150x40   | 900+60x40
      hotshot_l1_delivered            | 0+1x40    | 7x40
      hotshot_l1_undelivered          | 3x40      | 3x40
      hotshot_l1_missing_signers      | 0x40      | 1x40
      hotshot_l1_failing              | 0x40      | 1x40
      hotshot_l1_dropped_total        | 2x40      | 0+1x40
      hotshot_l1_stake_unready        | 0x40      | 1x40
      hotshot_l1_problem{cause="payer_low"}          | 0x40  | 1x40
      hotshot_l1_problem{cause="bridge_overdue"}     | _     | 1x40
      hotshot_l1_problem{cause="light_client_stale"} | _     | 1x40
      hotshot_l1_problem{cause="other_chain"}        | _     | 1x40
      hotshot_l1_problem{cause="stakes_failing"}     | _     | 1x40
      hotshot_l1_problem{cause="wrong_key"}          | _     | 1x40
      hotshot_l1_problem{cause="freeze_approaching"} | _     | 1x40
      hotshot_l1_problem{cause="bridge_frozen"}      | _     | 1x40
      hotshot_settlement_freezable_seconds           | 2592000x40 | 2000000-60x40
      hotshot_settlement_age_seconds                 | 60x40 | 60+60x40
      hotshot_settlement_finalized_height            | 7x40  | 7x40
      hotshot_settlement_writer_balance_ether        | 5x40  | 0x40
      hotshot_settlement_writer_gas_day              | 9x40  | 0x40
      hotshot_settlement_writer_failing              | 0x40  | 1x40
      hotshot_evm_stalled             | 0x40      | 1x40
      hotshot_evm_fork_mismatch       | 0x40      | 1x40
      hotshot_disk_free_bytes         | 90x40     | 10x40
      hotshot_disk_total_bytes        | 100x40    | 100x40
      jvm_memory_used_bytes{area="heap"} | 9x40   | 9x40
      process_cpu_usage               | 0.1x40    | 0.1x40
      """;

  @TempDir Path directory;

  @Test
  void everyPanelHasDataAndNoAlertFiresOnAHealthyNetwork() throws Exception {
    List<Object> checks = new ArrayList<>(List.of(check(FIRING.formatted(""), 0)));
    JSON.readTree(MONITORING.resolve("grafana-dashboard.json").toFile())
        .findValuesAsString("expr")
        .forEach(panel -> checks.add(check("count(" + panel + ")", 1)));
    assertTrue(checks.size() > 10, checks::toString);
    promtool(SERIES, 1, checks);
  }

  @Test
  void everyAlertFiresOnItsFault() throws Exception {
    List<Object> checks =
        Pattern.compile("- alert: (\\w+)")
            .matcher(Files.readString(RULES.get(0)) + Files.readString(RULES.get(1)))
            .results()
            .map(name -> check(FIRING.formatted(",alertname='" + name.group(1) + "'"), 1))
            .toList();
    assertTrue(checks.size() >= 8, checks::toString);
    promtool(SERIES, 2, checks);
  }

  @Test
  void theAdaptorsAlertsEndWithTheirCauses() throws Exception {
    String series =
        """
        hotshot_adaptor_writer_failing | 1x20 0x20
        hotshot_adaptor_writer_low     | 1x20 0x20
        hotshot_adaptor_l1_failing     | 1x20 0x20
        """;
    String firing = FIRING.formatted("");
    promtool(series, 1, List.of(check(firing, "19m", 3), check(firing, "22m", 0)));
  }

  /** Each fault of one network is raised once, although two of its nodes see it. */
  @Test
  void aHealthyNetworkHidesNoFaultOfAnother() throws Exception {
    String series = ofNode("main", "a", 2) + ofNode("main", "b", 2) + ofNode("test", "c", 1);
    List<Object> checks = new ArrayList<>(List.of(check(FIRING.formatted(",network='test'"), 0)));
    for (String alert :
        List.of(
            "NothingDecided",
            "MemberGone",
            "LeaderFails",
            "Contradiction",
            "ChangePending",
            "L1Stale",
            "L1MessagesWait",
            "L1SignerMissing",
            "BridgeOverdue",
            "BridgeFreezable",
            "BridgeFrozen",
            "CannotSign",
            "SettlementStale")) {
      checks.add(check(FIRING.formatted(",network='main',alertname='HotShot" + alert + "'"), 1));
    }
    String timeouts = panel("View timeouts per minute, by leader");
    checks.add(check("round(sum(%s))".formatted(timeouts), 1));
    promtool(series, 1, checks);
  }

  /**
   * Two nodes whose height stands still, each with its values of ready, stalled and waiting. A node
   * of an earlier release has no value for stalled.
   */
  @ParameterizedTest
  @CsvSource({
    "1 0 0, 1 _ 0, 0", // A long idle time.
    "1 0 5, 1 _ 5, 0", // A long block period.
    "1 0 5, 0 0 5, 0", // The same, while a node rejoins.
    "0 1 0, 1 0 0, 1",
    "0 1 0, 1 _ 0, 1",
    "0 0 0, 0 _ 0, 1", // No quorum is reachable.
    "0 _ 5, 1 _ 0, 1"
  })
  void aHaltIsToldFromALongGapWithAnyPool(String first, String second, int alerts)
      throws Exception {
    List<String> names = List.of("ready", "stalled", "pool_waiting", "height_decided");
    StringBuilder series = new StringBuilder();
    for (int node = 0; node < 2; node++) {
      String[] values = ((node == 0 ? first : second) + " 7").split(" ", -1);
      for (int i = 0; i < values.length; i++) {
        series.append(
            "hotshot_%s{instance=\"%d\"} | %sx40\n".formatted(names.get(i), node, values[i]));
      }
    }
    String firing = FIRING.formatted(",alertname='HotShotNothingDecided'");
    promtool(series.toString(), 1, List.of(check(firing, alerts)));
  }

  private static String ofNode(String network, String node, int column) {
    String labels = "{network=\"%s\",instance=\"%s\",pod=\"%2$s\",".formatted(network, node);
    return SERIES
        .lines()
        .map(line -> line.split(" *\\| *"))
        .map(row -> (row[0].contains("{") ? row[0] : row[0] + "{}") + " | " + row[column] + "\n")
        .map(row -> row.replace("{", labels))
        .collect(Collectors.joining());
  }

  private static String panel(String title) throws IOException {
    return JSON
        .readTree(MONITORING.resolve("grafana-dashboard.json").toFile())
        .path("panels")
        .findParents("targets")
        .stream()
        .filter(panel -> panel.path("title").asString("").equals(title))
        .findAny()
        .orElseThrow()
        .findValuesAsString("expr")
        .getFirst();
  }

  /** A gauge is NaN until the node has started. */
  @Test
  void theBlockRateIsANumberSoonAfterAStart() throws Exception {
    String series = "hotshot_height_decided | NaN 0+60x5";
    promtool(
        series, 1, List.of(check("count(%s > 0)".formatted(panel("Blocks per second")), "3m", 1)));
  }

  @Test
  void aNodeOfAnyJobIsMissedWhenItIsDown() throws Exception {
    String series =
        """
        up{job="rollup",instance="a"}              | 1x5 0x35
        hotshot_running{job="rollup",instance="a"} | 1x5
        up{job="database",instance="b"}            | 1x5 0x35
        """;
    promtool(series, 1, List.of(check(FIRING.formatted(""), 1)));
  }

  /** A sample counts from the start of its scrape but is visible only from its end. */
  @Test
  void aScrapeThatIsStillRunningIsNotTakenForAStall() throws Exception {
    String series = "hotshot_pool_waiting | 5x20\nhotshot_height_decided | 0+60x13 _ 900";
    String raised = "count(ALERTS) or vector(0)";
    promtool(series, 1, List.of(check(raised, "14m30s", 0)));
  }

  private static Object check(String query, int value) {
    return check(query, "35m30s", value);
  }

  private static Object check(String query, String time, int value) {
    Object sample = Map.of("labels", "{}", "value", value);
    return Map.of("expr", query, "eval_time", time, "exp_samples", List.of(sample));
  }

  private void promtool(String table, int column, List<Object> checks) throws Exception {
    List<Map<String, String>> series =
        table
            .lines()
            .map(line -> line.split(" *\\| *"))
            .map(row -> Map.of("series", row[0], "values", row[column]))
            .toList();
    Object test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", checks);
    Path file = directory.resolve("test.json");
    JSON.writeValue(
        file.toFile(),
        Map.of("rule_files", RULES.stream().map(Path::toString).toList(), "tests", List.of(test)));
    Process process;
    try {
      process =
          new ProcessBuilder("promtool", "test", "rules", file.toString())
              .redirectErrorStream(true)
              .start();
    } catch (IOException _) {
      process = abort("promtool is not installed (package prometheus)");
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
  }
}

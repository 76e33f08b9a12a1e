package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.ScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The scenarios in which members change. Each starts a network of its own. */
public enum ChangeScenario implements Choice {
  REPLACE("4 members, then 7, then 4 without a founder; then a key is replaced"),
  KILLS("kill -9 of one member, and of all, at each step of a boundary"),
  VERSION("members move to version 2 with commit votes; then kill -9 of one and of all"),
  CATCH_UP("a member is offline for 10 epochs; new nodes and clients follow; always --quick");

  private static final int EPOCHS_OFFLINE = 10;

  private final String description;

  ChangeScenario(String description) {
    this.description = description;
  }

  @Override
  public String description() {
    return description;
  }

  /**
   * Runs the scenario, and reports its figures.
   *
   * @param daCommittee size of the DA committee; 0 if all members store all payloads
   * @param steps the steps for {@link #KILLS}
   * @param longestRecovery for those, the limit from a quorum being back until a new decision
   * @throws ScenarioException if the network fails in another way than by exceeding a limit
   */
  public void run(
      Setup setup, int daCommittee, List<BoundaryStep> steps, Duration longestRecovery) {
    // The offline member is named in every epoch, and the others must not wait 10 minutes for it.
    List<String> options = this == CATCH_UP ? List.of("--change-patience=1s") : List.of();
    try (ChangingNetwork network =
        new ChangingNetwork(setup, daCommittee, this == KILLS, options)) {
      if (this == CATCH_UP && daCommittee == 0) {
        network.configure(2, ChangeParts.RETAIN);
        network.configure(3, ChangeParts.RETAIN);
      }
      if (this == VERSION) {
        network.processes.useProtocolVersion(1, daCommittee);
      }
      network.start();
      ChangeParts parts = new ChangeParts(network);
      switch (this) {
        case REPLACE -> {
          parts.grow();
          parts.dropFounders();
          parts.replaceKey();
        }
        case KILLS -> kills(new BoundaryKills(network, longestRecovery), steps, setup.report());
        case VERSION -> new VersionSwitch(network).run();
        case CATCH_UP -> catchUp(network, parts);
      }
      network.conclude();
    }
  }

  private static void kills(BoundaryKills kills, List<BoundaryStep> steps, Figures report) {
    for (BoundaryStep step : steps) {
      Optional<String> obstacle =
          step == BoundaryStep.END_STORED ? SlowDisk.obstacle() : Optional.empty();
      if (obstacle.isPresent()) {
        report.fault("step " + step.code() + " was not tried: " + obstacle.get());
      } else {
        kills.run(step, false);
        kills.run(step, true);
      }
    }
  }

  private static void catchUp(ChangingNetwork network, ChangeParts parts) {
    List<Long> ends = parts.outlastAMember(EPOCHS_OFFLINE);
    int fromGenesis = parts.joinFromGenesis();
    List<Integer> newcomers = new ArrayList<>(List.of(fromGenesis));
    Followers followers = new Followers(network);
    // Neither --retain nor the client supports a DA committee.
    if (network.daCommittee == 0) {
      newcomers.add(parts.joinFromSnapshot(ends.getLast()));
    }
    network.change(newcomers, network.members().subList(0, newcomers.size()));
    newcomers.forEach(parts::requireVoteOf);
    if (network.daCommittee == 0) {
      followers.client(fromGenesis);
    }
    long first = network.status(fromGenesis).path("first_height").longValue(0);
    followers.verify(
        fromGenesis, Stream.concat(ends.stream(), Stream.of(first - 1, first)).toList());
  }
}

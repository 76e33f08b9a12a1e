package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.ScenarioException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The scenarios in which the transport is disturbed. Each starts a network of its own. */
public enum TransportScenario implements Choice {
  CDN_KILL("the CDN server dies; all members restart without it", 1),
  NATS_KILL("one of three NATS servers is killed; needs nats-server", 5),
  LINKS("a link is cut and slowed; members move; needs root", 5),
  FLOOD("a member gets silent peers, huge frames and a wrong key", 1),
  UPGRADE("an earlier release is upgraded one node at a time", 5);

  private final String description;
  private final int pauseSeconds;

  TransportScenario(String description, int pauseSeconds) {
    this.description = description;
    this.pauseSeconds = pauseSeconds;
  }

  @Override
  public String description() {
    return description;
  }

  /** The default limit on the time between two decisions. */
  public Duration longestPause() {
    return Duration.ofSeconds(pauseSeconds);
  }

  @Override
  public Optional<String> obstacle() {
    return switch (this) {
      case NATS_KILL -> NatsFaults.obstacle();
      case LINKS -> Sandbox.obstacle();
      default -> Optional.empty();
    };
  }

  /**
   * Runs the scenario, and reports its figures. {@link #LINKS} runs only in a {@link Sandbox}.
   *
   * @param earlierLaunchers for {@link #UPGRADE}, those of the release to upgrade from
   * @throws ScenarioException if the network fails in another way than by exceeding a limit
   */
  public void run(Setup setup, Optional<Path> earlierLaunchers) {
    switch (this) {
      case CDN_KILL -> CdnFaults.kill(setup);
      case NATS_KILL -> NatsFaults.run(setup);
      case LINKS -> LinkFaults.run(setup);
      case FLOOD -> Flood.run(setup);
      case UPGRADE -> CdnFaults.upgrade(setup, earlierLaunchers.orElseThrow());
    }
  }
}

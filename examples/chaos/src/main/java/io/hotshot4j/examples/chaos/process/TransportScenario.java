package io.hotshot4j.examples.chaos.process;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** The scenarios in which the transport is disturbed. Each starts a network of its own. */
public enum TransportScenario {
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

  /** Its name on a command line. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** What happens in it. */
  public String description() {
    return description;
  }

  /** The default limit on the time between two decisions. */
  public Duration longestPause() {
    return Duration.ofSeconds(pauseSeconds);
  }

  /** What this machine lacks for it. */
  public Optional<String> obstacle() {
    return switch (this) {
      case NATS_KILL -> NatsFaults.obstacle();
      case LINKS -> Sandbox.obstacle();
      default -> Optional.empty();
    };
  }

  /**
   * Runs the scenario, and prints its figures to {@code out}. {@link #LINKS} runs only in a {@link
   * Sandbox}.
   *
   * @return the figures that exceed their limits
   * @throws ScenarioException if the network fails in another way
   */
  public List<String> run(TransportSetup setup, Consumer<String> out) {
    Figures report = new Figures(out);
    switch (this) {
      case CDN_KILL -> CdnFaults.kill(setup, report);
      case NATS_KILL -> NatsFaults.run(setup, report);
      case LINKS -> LinkFaults.run(setup, report);
      case FLOOD -> Flood.run(setup, report);
      case UPGRADE -> CdnFaults.upgrade(setup, report);
    }
    return report.faults();
  }
}

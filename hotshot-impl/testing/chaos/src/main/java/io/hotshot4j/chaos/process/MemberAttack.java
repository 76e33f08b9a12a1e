package io.hotshot4j.chaos.process;

import java.time.Duration;
import java.util.Optional;

/** What can happen to one member while all others are left alone. */
public enum MemberAttack implements Choice {
  KILL("killed and restarted", 10),
  FREEZE("paused for less than the idle timeout", 3),
  LONG_FREEZE("paused for longer than the idle timeout", 15),
  WIPE("killed and restarted with only its key", 0),
  CLOCK_AHEAD("restarted with its clock 5 minutes ahead", 15),
  CLOCK_BEHIND("restarted with its clock 5 minutes behind", 15),
  SLOW_DISK("each disk sync takes 0.5 s longer", 15),
  HUNG_DISK("disk syncs hang", 15),
  CUT("its connection is reset and new ones are refused", 15),
  HALF_OPEN("its traffic is silently dropped in both directions", 15);

  private final String description;
  private final Duration time;

  MemberAttack(String description, int seconds) {
    this.description = description;
    this.time = Duration.ofSeconds(seconds);
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public Optional<String> obstacle() {
    return switch (this) {
      case CLOCK_AHEAD, CLOCK_BEHIND -> FalseClock.obstacle();
      case SLOW_DISK, HUNG_DISK -> SlowDisk.obstacle();
      default -> Optional.empty();
    };
  }

  /** Whether it is made at the member's proxy, which the direct paths would bypass. */
  boolean isOnTheProxy() {
    return this == CUT || this == HALF_OPEN;
  }

  /** How long it lasts. */
  Duration time() {
    return time;
  }
}

package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when the feed asks HotShot for its height and what it submits, and whether it is keeping
 * up. Times are in nanoseconds of a monotonic clock. Thread-safe.
 */
final class Pulse {
  private static final Duration SILENCE = Duration.ofSeconds(15);
  private static final Duration LAG = Duration.ofSeconds(10);
  private static final Duration ACTIVATION_RETRY = Duration.ofSeconds(2);

  private long heardAt;
  private long networkHeight = -1;
  private long reached;

  /** A decided height that the feed is on its way to, and when it was first seen. */
  private long goal = -1;

  private long goalSince;

  /** Identifies the namespace's last block. It is the same for all adaptors. */
  private long lastInputs;

  private long quietSince;
  private long submittedAt;
  private long submissions;

  Pulse(long now) {
    heardAt = now;
    quietSince = now;
  }

  /** Notes a node's claim about the height. */
  synchronized void heard(long height, long now) {
    heardAt = now;
    networkHeight = height;
    if (reached > goal) {
      goalSince = now;
    }
    goal = reached > goal ? height : Math.min(goal, height);
  }

  /** Notes that verified blocks have arrived. */
  synchronized void heard(long now) {
    heardAt = now;
  }

  /** Notes that all blocks below a height have been executed. */
  synchronized void reached(long height) {
    reached = height;
  }

  synchronized long reached() {
    return reached;
  }

  /** Notes that a block with something in the namespace has been executed. */
  synchronized void executed(Inputs inputs, long now) {
    lastInputs = (inputs.timeSeconds() << 32) ^ (inputs.height() << 8);
    quietSince = now;
    submissions = 0;
  }

  synchronized long networkHeight() {
    return Math.max(0, Math.max(networkHeight, reached - 1));
  }

  /** Returns whether the blocks below a height include the highest that the feed has heard of. */
  synchronized boolean caughtUp(long until) {
    return networkHeight >= 0 && until > networkHeight;
  }

  /** Returns whether a HotShot node has responded lately. */
  synchronized boolean responding(long now) {
    return networkHeight >= 0 && now - heardAt <= SILENCE.toNanos();
  }

  /** Returns why HotShot's latest blocks may be missing, or an empty string. */
  synchronized String problem(boolean hasCaughtUp, long now) {
    if (now - heardAt > SILENCE.toNanos()) {
      long seconds = Duration.ofNanos(now - heardAt).toSeconds();
      return "no HotShot node has responded for " + seconds + " s";
    }
    if (networkHeight < 0) {
      return "no HotShot node has responded yet";
    }
    return !hasCaughtUp || (reached <= goal && now - goalSince > LAG.toNanos())
        ? "catching up with HotShot: at height " + reached + " of " + networkHeight()
        : "";
  }

  /** Returns a heartbeat if the namespace has been quiet for the block time. */
  synchronized Optional<Message> heartbeat(Terms terms, long now) {
    long period = Duration.ofSeconds(terms.blockSeconds()).toNanos();
    return now - quietSince < period
        ? Optional.empty()
        : salt(period, now).map(Message.Heartbeat::new);
  }

  /** Returns an activation, unless one was just submitted. */
  synchronized Optional<Message> activation(Terms terms, long now) {
    return salt(ACTIVATION_RETRY.toNanos(), now)
        .map(salt -> new Message.Activate(salt, terms, Optional.empty()));
  }

  /**
   * Adaptors use the same salts, so HotShot's pools merge their messages. The salt changes ever
   * more rarely, so that few of them pile up while HotShot does not decide.
   */
  private Optional<Long> salt(long period, long now) {
    if (submissions > 0 && now - submittedAt < period) {
      return Optional.empty();
    }
    submittedAt = now;
    submissions++;
    return Optional.of(lastInputs + Long.numberOfLeadingZeros(submissions));
  }
}

package io.hotshot4j.transport.nats.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a node that is about to become a member has the NATS permissions for a member's
 * subjects. A server cannot be queried for them, so this tries the subjects on a separate
 * connection, where a denial is harmless. Thread-safe.
 */
final class PermissionProbe {
  private static final Logger LOG = LoggerFactory.getLogger(PermissionProbe.class);

  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String PENDING = "its NATS permissions have not been checked yet";

  /**
   * An empty message for testing publish permissions. Every release drops it, because it is too
   * short for a header.
   */
  private static final byte[] PROBE = new byte[0];

  private final NatsDialer dialer;

  // Guarded by this.
  private @Nullable ReachedNatsServer triedAt;
  private @Nullable ReachedNatsServer checkedAt;
  private Optional<String> denial = Optional.empty();
  private String unknown = PENDING;
  private boolean isRunning;
  private long nextCheck;

  PermissionProbe(NatsDialer dialer) {
    this.dialer = dialer;
  }

  /**
   * Returns the latest denial of a NATS permission, or else why this server has not been checked;
   * empty if the check passed. With a null server (no connection), only a denial is returned: the
   * node may have another transport, and must not be kept from becoming a member.
   */
  synchronized Optional<String> problem(@Nullable ReachedNatsServer server) {
    return denial.or(
        () -> server == null || server.equals(checkedAt) ? Optional.empty() : Optional.of(unknown));
  }

  /**
   * Discards the result of the permission check, because it may be out of date by the next change
   * of members.
   */
  synchronized void reset() {
    triedAt = null;
    checkedAt = null;
    denial = Optional.empty();
    unknown = PENDING;
  }

  /** Starts a check if one is due. Permissions and credentials files can change at any time. */
  synchronized void check(ReachedNatsServer server, Set<String> subscribed, Set<String> published) {
    if (!isRunning && (!server.equals(triedAt) || System.nanoTime() - nextCheck >= 0)) {
      triedAt = server;
      isRunning = true;
      dialer.spawn("permissions", () -> run(server, subscribed, published));
    }
  }

  private void run(ReachedNatsServer server, Set<String> subscribed, Set<String> published) {
    ServerLink link = new ServerLink(server.target(), server.address(), () -> {});
    try {
      dialer.dial(link, "permissions", NatsTrafficLane.CONTROL, (_, _) -> {});
      link.subscribe(subscribed);
      published.forEach(subject -> link.publish(subject, PROBE));
      // Flush to collect any permission errors: the server answers in order, so they arrive before
      // the flush completes.
      link.flush(TIMEOUT);
      link.check();
      onAnswer(server, link.denial());
    } catch (ServerLink.Failure e) {
      onFailure(server, e);
    } finally {
      link.close();
      synchronized (this) {
        isRunning = false;
        nextCheck = System.nanoTime() + REPEAT_NANOS;
      }
    }
  }

  private synchronized void onAnswer(ReachedNatsServer server, Optional<String> complaint) {
    checkedAt = server;
    unknown = PENDING;
    boolean wasDenied = denial.isPresent();
    denial =
        complaint.map(text ->
            "%s denies it a member's access (%s); give it a member's NATS credentials"
                .formatted(server, text));
    if (!wasDenied) {
      denial.ifPresent(why -> LOG.warn("This node cannot become a member: {}", why));
    }
  }

  private synchronized void onFailure(ReachedNatsServer server, ServerLink.Failure failure) {
    unknown = "its NATS permissions cannot be checked at " + server + ": " + failure.getMessage();
    if (failure.isRefusal) {
      checkedAt = null;
    }
  }
}

package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Broadcasts this member's settings as a {@link Notice}, and keeps the latest one from each other
 * member. Time is counted in calls of {@link #tick}, one a second. Thread-safe.
 */
final class Notices {
  private static final Logger LOG = LoggerFactory.getLogger(Notices.class);
  private static final Topic TOPIC = new Topic("evm-notices");
  private static final int REPEAT_TICKS = 10;
  private static final int LIFETIME_TICKS = 60;

  private record Heard(Notice notice, long tick) {}

  final Transport router;
  private final PeerId self;
  private final Notice own;

  // The following fields are guarded by this. Times are in ticks of one second.
  private final Map<PeerId, Heard> heard = new HashMap<>();
  private Set<PeerId> members = Set.of();
  private long now;
  private long nextBroadcast;

  Notices(Transport transport, PeerId self, Notice own) {
    this.self = self;
    this.own = own;
    this.router = SideChannels.register(transport, TOPIC, Notice.MARK, this::receive);
  }

  synchronized void receive(PeerId from, ByteBuffer frame) {
    if (!members.contains(from)) {
      return;
    }
    try {
      Notice notice = Notice.decode(Bytes.wrap(frame));
      Heard before = heard.put(from, new Heard(notice, now));
      if (before == null || !before.notice().equals(notice)) {
        nextBroadcast = now; // Answer at once: it has probably just started.
      }
    } catch (DecodeException e) {
      LOG.debug("ignoring the notice of {}: {}", from, e.getMessage());
    }
  }

  /**
   * Advances the time by one second, broadcasts this member's {@link Notice} if that is due, and
   * returns the unexpired notices of all members, including this one.
   */
  Survey tick(Committee committee) {
    Survey survey;
    boolean isDue;
    synchronized (this) {
      now++;
      members =
          committee.members().stream()
              .map(member -> member.key().toPeerId())
              .collect(Collectors.toSet());
      heard.put(self, new Heard(own, now));
      heard.keySet().retainAll(members);
      heard.values().removeIf(each -> now - each.tick() > LIFETIME_TICKS);
      isDue = members.contains(self) && now >= nextBroadcast;
      // The first notices follow each other sooner, because the links may not be up yet.
      nextBroadcast = isDue ? now + Math.min(now, REPEAT_TICKS) : nextBroadcast;
      survey =
          new Survey(
              committee,
              committee.members().stream()
                  .map(member -> Optional.ofNullable(heard.get(member.key().toPeerId())))
                  .map(found -> found.map(Heard::notice))
                  .toList());
    }
    if (isDue) {
      router.broadcast(TOPIC, own.encoded().toFrame());
    }
    return survey;
  }
}

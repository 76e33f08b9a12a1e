package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.transport.PeerId;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Surveys the other NATS servers while the node reaches no quorum, and moves the node to a better
 * one. Runs on the client's thread.
 */
final class Search {
  private static final Logger LOG = LoggerFactory.getLogger(Search.class);

  private final Dialer dialer;
  private final Channel control;
  private final Peers peers;
  private final String subject;
  private final Placement placement;
  private volatile @Nullable Survey survey;

  Search(PeerId self, Dialer dialer, Channel control, Peers peers, Subjects subjects) {
    this.dialer = dialer;
    this.control = control;
    this.peers = peers;
    subject = subjects.heartbeats();
    placement = new Placement(self, new Random());
  }

  /** Takes a message from the node's own connection. Any thread. */
  void receive(String on, byte[] message) {
    Survey running = survey;
    if (running != null && on.equals(subject)) {
      running.hearAtHome(message);
    }
  }

  void tick() {
    boolean hasQuorum = placement.tick(peers.committee(), peers.present());
    Link link = control.link();
    Survey running = survey;
    if (hasQuorum || link == null || (running != null && !running.home.equals(link.place()))) {
      survey = null;
    } else if (running == null && placement.isSurveyDue()) {
      Survey next = new Survey(dialer, link.place(), subject, peers::isMember);
      survey = next;
      next.start(link.isClustered());
    } else if (running != null && running.isDone()) {
      survey = null;
      // Read the other servers' results before this one's, so that a member that has just started
      // does not appear only elsewhere.
      Map<Place, Set<PeerId>> elsewhere = running.elsewhere();
      placement
          .choose(peers.committee(), running.here(), elsewhere)
          .ifPresent(better -> move(running.home, better));
    }
  }

  private void move(Place from, Place to) {
    LOG.warn(
        "The NATS server {} does not reach the members that {} reaches; moving. The NATS"
            + " cluster is split, so repair its routes",
        from,
        to);
    control.moveTo(to);
  }
}

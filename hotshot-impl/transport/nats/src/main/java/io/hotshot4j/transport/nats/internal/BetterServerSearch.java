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
final class BetterServerSearch {
  private static final Logger LOG = LoggerFactory.getLogger(BetterServerSearch.class);

  private final NatsDialer dialer;
  private final PublishingChannel control;
  private final PeerSessionTable peers;
  private final String subject;
  private final ServerSelectionPolicy selection;
  private volatile @Nullable ServerHeartbeatSurvey survey;

  BetterServerSearch(
      PeerId self,
      NatsDialer dialer,
      PublishingChannel control,
      PeerSessionTable peers,
      Subjects subjects) {
    this.dialer = dialer;
    this.control = control;
    this.peers = peers;
    subject = subjects.heartbeats();
    selection = new ServerSelectionPolicy(self, new Random());
  }

  /**
   * Passes a message that the node's current server delivered on subject {@code on} to the running
   * survey of servers, if it is a member's heartbeat. Any thread.
   */
  void receive(String on, byte[] message) {
    ServerHeartbeatSurvey running = survey;
    if (running != null && on.equals(subject)) {
      running.hearAtHome(message);
    }
  }

  void tick() {
    boolean hasQuorum = selection.tick(peers.committee(), peers.present());
    ServerLink link = control.link();
    ServerHeartbeatSurvey running = survey;
    if (hasQuorum || link == null || (running != null && !running.home.equals(link.place()))) {
      survey = null;
    } else if (running == null && selection.isSurveyDue()) {
      ServerHeartbeatSurvey next =
          new ServerHeartbeatSurvey(dialer, link.place(), subject, peers::isMember);
      survey = next;
      next.start(link.isClustered());
    } else if (running != null && running.isDone()) {
      survey = null;
      // Read which members were heard on the other servers before those heard on this node's
      // server, so that a member that has just started does not seem reachable only elsewhere.
      Map<ReachedNatsServer, Set<PeerId>> elsewhere = running.elsewhere();
      selection
          .choose(peers.committee(), running.here(), elsewhere)
          .ifPresent(better -> move(running.home, better));
    }
  }

  private void move(ReachedNatsServer from, ReachedNatsServer to) {
    LOG.warn(
        "The NATS server {} does not reach the members that {} reaches; moving. The NATS"
            + " cluster is split, so repair its routes",
        from,
        to);
    control.moveTo(to);
  }
}

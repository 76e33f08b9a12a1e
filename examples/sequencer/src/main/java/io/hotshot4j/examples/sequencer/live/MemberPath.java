package io.hotshot4j.examples.sequencer.live;

import java.util.Locale;

/** The network path by which this node's messages reach a member. */
public enum MemberPath {
  /** The member is this node. */
  SELF,
  /** A direct peer-to-peer connection to the member. */
  DIRECT,
  /** A peer-to-peer connection to another member, which forwards the messages. */
  RELAYED,
  /** The CDN server, a central relay, forwards the messages. */
  CDN,
  /** A NATS cluster forwards the messages. */
  NATS,
  /** The member is unreachable. */
  NONE;

  /** Returns the name that the API and the metrics use. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}

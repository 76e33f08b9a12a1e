package io.hotshot4j.sim.plan;

/** How a member behaves. The members that are not honest hold less than a third of the stake. */
public enum Role {
  /** Always follows the protocol. */
  HONEST,
  /** Controlled by the adversary, which sees all network traffic. */
  SCRIPTED,
  /** An honest replica whose outgoing messages are altered. */
  TRAITOR,
  /** An honest replica whose faulty disk may cause it to violate the protocol. */
  BAD_DISK
}

package io.hotshot4j.core;

/** What goes wrong with one node of a cluster, as a test sets it. */
abstract class Foibles {
  /** Whether payloads have made room by the time their blocks are to be stored. */
  boolean losesPayloads;

  /** Whether it dies on the way back, before its new record is durable. */
  boolean diesReturning;

  /** Whether it stops when it meets a signature of its own that it does not know of. */
  boolean diesForgetful;

  /** The largest committee in which it broadcasts its votes, from its next restart on. */
  int voteBroadcastLimit = Limits.VOTE_TO_EVERYONE_MEMBERS;
}

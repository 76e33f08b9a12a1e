package io.hotshot4j.core;

import io.hotshot4j.core.internal.ResponderSubsetSelector;
import io.hotshot4j.core.rules.Ruleset;

/** The limits of a replica. */
public final class Limits {
  /** The number of views ahead of the current one for which votes and timeouts are kept. */
  public static final int VIEW_WINDOW = Ruleset.VIEW_WINDOW;

  /**
   * The number of past views whose proposals, votes and uncertified blocks are kept while nothing
   * is decided.
   */
  public static final int VIEW_MEMORY = 32;

  /** The maximum number of undecided blocks kept without a known path to the last decided one. */
  public static final int DETACHED_BLOCKS = 512;

  /** The number of views ahead of the current one for which payloads are accepted. */
  public static final int PAYLOAD_WINDOW = 2;

  /**
   * The number of past views whose payloads count as held although their blocks have not arrived.
   * The caller may evict older payloads, so a later block is fetched with its payload.
   */
  public static final int PAYLOAD_MEMORY = 8;

  /** The maximum number of outstanding block requests. */
  public static final int OUTSTANDING_FETCHES = 32;

  /**
   * The maximum size in bytes of the ranges of decided blocks that arrived early. It also limits
   * requests for further ranges, as far as their size is known.
   */
  public static final long EARLY_BYTES = 8L << 20;

  /** The maximum number of peers tracked as recently told that they are behind. */
  public static final int LAGGARDS = 1024;

  /**
   * The largest committee in which every member broadcasts its votes, so that a failed collector
   * delays nobody. A member may be configured to broadcast its own votes in larger committees too.
   */
  public static final int VOTE_TO_EVERYONE_MEMBERS = ResponderSubsetSelector.SMALL_COMMITTEE;

  /** How far a block's timestamp may be ahead of the voter's estimate of the current time. */
  public static final long CLOCK_DRIFT_MILLIS = 12_000;

  private Limits() {}
}

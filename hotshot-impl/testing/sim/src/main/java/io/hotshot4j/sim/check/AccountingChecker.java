package io.hotshot4j.sim.check;

import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.sim.kit.Violation;
import java.util.Arrays;
import java.util.BitSet;

/**
 * I-19: every message that reaches a node is answered, processed, or dropped for a named reason,
 * and no message from an honest node is rejected.
 */
public final class AccountingChecker {
  private static final String NAME = "I-19 accounting";

  private final BitSet byzantine;
  private final long[] counts = new long[Outcome.values().length];
  private long received;

  /** How a node handled a message. */
  public enum Outcome {
    /** Verified and passed to the replica. */
    TAKEN,
    /** A request that the node answered as far as it could. */
    SERVED,
    /** Transactions or a payload that the node stored. */
    KEPT,
    /** Not verified, because its view is already certified or it is of another epoch. */
    STALE,
    /** Transactions or a payload that the node does not need or has no capacity for. */
    USELESS,
    /** Failed verification or decoding. */
    REJECTED
  }

  AccountingChecker(BitSet byzantine) {
    this.byzantine = byzantine;
  }

  /** Counts a message that reached a node. */
  public void onReceived() {
    received++;
  }

  /** Records and checks how a message was handled. */
  public void onOutcome(int from, Message message, Outcome outcome) {
    counts[outcome.ordinal()]++;
    Violation.unless(
        outcome != Outcome.REJECTED || byzantine.get(from),
        NAME,
        () -> "a message from honest node " + from + " was rejected: " + message);
    Violation.unless(
        outcome != Outcome.USELESS || byzantine.get(from) || message instanceof PayloadMessage,
        NAME,
        () -> "a message from honest node " + from + " was ignored: " + message);
  }

  /** Checks that every message has an outcome. Call it only while none is being handled. */
  public void onEnd() {
    long accounted = Arrays.stream(counts).sum();
    Violation.unless(
        received == accounted,
        NAME,
        () -> received + " messages arrived but " + accounted + " are accounted for");
  }
}

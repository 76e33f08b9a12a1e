package io.hotshot4j.runtimesim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.sim.kit.Violation;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/** Checks that a leader with a sound disk never repeats a transaction that was submitted once. */
public final class RepeatWatch {
  private final WireCodec codec;
  private final Set<Hash> resubmitted = new HashSet<>();

  RepeatWatch(WireCodec codec) {
    this.codec = codec;
  }

  /** A client submits a transaction again that has left the pool. */
  public void onResubmitted(Hash transaction) {
    resubmitted.add(transaction);
  }

  /**
   * The network has altered a frame. A forward carries no signature, so an altered one is a new
   * submission of its transactions.
   */
  public void onAltered(ByteBuffer frame) {
    try {
      if (codec.decode(Bytes.wrap(frame)) instanceof TransactionForward forward) {
        Payload payload = Payload.decode(forward.transactions(), frame.remaining());
        payload.transactions().forEach(each -> onResubmitted(each.hash()));
      }
    } catch (DecodeException _) {
      // The receiver rejects it too.
    }
  }

  /** A leader's block contains a transaction that was decided at an earlier height. */
  void onRepeat(int leader, Block block, Transaction transaction, long earlier) {
    Violation.unless(
        resubmitted.contains(transaction.hash()),
        "repeats",
        () ->
            "node %d repeated %s of height %d in %s"
                .formatted(leader, transaction, earlier, block));
  }
}

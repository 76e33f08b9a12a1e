package io.hotshot4j.runtime.internal.history;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.verify.CommitmentCheck;
import io.hotshot4j.runtime.internal.verify.EpochParts;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One range request to one member, which is repeated until it is answered. */
final class RangeExchange {
  private static final long SECOND = 1_000_000_000L;

  private final NodeContext node;
  private final PeerId member;
  private final long height;
  private final long beganNanos;
  private final Backoff repeats = new Backoff(SECOND, 16 * SECOND);
  private final AtomicReference<@Nullable RangeResponse> answer = new AtomicReference<>();
  private long dueNanos;

  RangeExchange(NodeContext node, PeerId member, long height) {
    this.node = node;
    this.member = member;
    this.height = height;
    this.beganNanos = node.nanoTime();
    this.dueNanos = beganNanos;
  }

  static long first(RangeResponse range) {
    return range.blocks().get(0).block().height().value();
  }

  PeerId member() {
    return member;
  }

  long height() {
    return height;
  }

  long elapsedNanos() {
    return node.nanoTime() - beganNanos;
  }

  /** Returns how long answers to the repetitions may still arrive. */
  long echoNanos() {
    return dueNanos - beganNanos - SECOND;
  }

  void sendIfDue() {
    if (node.nanoTime() >= dueNanos) {
      dueNanos = node.nanoTime() + repeats.next();
      node.net().outbound().send(member, new RangeRequest(new BlockHeight(height)));
    }
  }

  /** Takes a frame if it can be the answer. An empty one does not name its request. Any thread. */
  boolean takes(PeerId from, Bytes frame) {
    try {
      return from.equals(member)
          && answer.get() == null
          && node.net().codec().decode(frame) instanceof RangeResponse range
          && (range.blocks().isEmpty() || first(range) == height)
          && answer.compareAndSet(null, range);
    } catch (DecodeException e) {
      return false; // The reader of all other frames reports it.
    }
  }

  /** Returns the answer, which is not verified yet. */
  Optional<RangeResponse> answer() {
    return Optional.ofNullable(answer.get());
  }

  /** Returns the answer in its verified form, if its links, payloads and proof are valid. */
  Optional<RangeResponse> verified() {
    NodeComponents own = node.components();
    EpochParts epoch =
        node.epochs().parts(node.epochs().history().at(new BlockHeight(height)).epoch());
    var payloads = CommitmentCheck.of(own.application(), own.genesis(), epoch.custody());
    Verification result =
        epoch.verifier(own.crypto().verifier(), payloads).check(member, answer().orElseThrow());
    if (result instanceof Verification.Failed failed) {
      node.net().rejections().add(member, failed.rejection().reason());
      return Optional.empty();
    }
    return Optional.of((RangeResponse) ((Verification.Passed) result).message().message());
  }
}

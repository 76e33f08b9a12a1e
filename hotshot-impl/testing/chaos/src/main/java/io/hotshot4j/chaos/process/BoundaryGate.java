package io.hotshot4j.chaos.process;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Holds a network at a step of a boundary by dropping the messages that would take it further. It
 * sees every message on its way to the CDN server. Thread-safe.
 */
final class BoundaryGate {
  private final WireCodec codec = new WireCodec(new WireLimits(8 << 20, 8 << 20));
  private final Set<Integer> voters = new HashSet<>();
  private Optional<Hold> hold = Optional.empty();
  private Optional<Caught> caught = Optional.empty();

  private record Hold(BoundaryStep step, long epoch, int taker) {}

  /** The proposal at which the network is held, and the node that made it. */
  record Caught(int leader, Proposal proposal) {}

  /** Holds the network when the change that {@code taker} gets in an epoch reaches a step. */
  synchronized void holdAt(BoundaryStep step, long epoch, int taker) {
    hold = Optional.of(new Hold(step, epoch, taker));
    caught = Optional.empty();
    voters.clear();
  }

  /** Lets all messages pass again. Those that were dropped stay lost. */
  synchronized void open() {
    hold = Optional.empty();
  }

  synchronized Optional<Caught> caught() {
    return caught;
  }

  /** The nodes that have voted or timed out in the view of the caught proposal. */
  synchronized Set<Integer> voters() {
    return Set.copyOf(voters);
  }

  /** Whether the members get the proposal at which a step is held. */
  static boolean delivers(BoundaryStep step) {
    return step != BoundaryStep.READY && step != BoundaryStep.BEGUN;
  }

  synchronized boolean passes(int node, byte[] payload) {
    if (hold.isEmpty()) {
      return true;
    }
    Bytes frame = Bytes.wrap(payload);
    try {
      if (EpochChangeMessageCodec.holdsOne(frame)) {
        return hold.get().step() != BoundaryStep.DUE
            || !(EpochChangeMessageCodec.decode(frame) instanceof EpochChangeMessage.Ready);
      }
      return passes(hold.get(), node, codec.decode(frame));
    } catch (DecodeException _) {
      return true; // A message of the application.
    }
  }

  private boolean passes(Hold at, int node, Message message) {
    return switch (message) {
      case Proposal proposal -> {
        if (at.step() == BoundaryStep.SUBMITTED) {
          yield node != at.taker()
              || L1Position.afterPrefix(proposal.block().header().application()).isEmpty();
        }
        if (caught.isEmpty() && isReachedBy(at, proposal)) {
          caught = Optional.of(new Caught(node, proposal));
        }
        int order = orderOf(proposal.block().leaf().epoch(), proposal.view());
        yield order < 0 || (order == 0 && delivers(at.step()));
      }
      case CommitVote commit -> {
        // They would decide the next epoch's first block as soon as it is certified.
        yield at.step() != BoundaryStep.FIRST_CERTIFIED || commit.epoch().value() <= at.epoch();
      }
      // A timeout can carry a vote, and a quorum of timeouts would end the view.
      case Vote vote -> passesVote(node, orderOf(vote.epoch(), vote.view()));
      case Timeout timeout -> passesVote(node, orderOf(timeout.epoch(), timeout.view()));
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          true;
    };
  }

  private boolean passesVote(int node, int order) {
    if (order == 0) {
      voters.add(node);
    }
    return order < 0;
  }

  private static boolean isReachedBy(Hold at, Proposal proposal) {
    BlockHeader header = proposal.block().header();
    boolean isNext = proposal.block().leaf().epoch().value() > at.epoch();
    return switch (at.step()) {
      case READY, PROPOSED -> header.end().isPresent();
      case CERTIFIED -> header.isClosing();
      case BEGUN -> isNext;
      case FIRST_CERTIFIED -> isNext && proposal.justify().signers().size() > 0;
      case SUBMITTED, DUE, END_STORED -> false;
    };
  }

  /** Compares a view with that of the caught proposal; negative while there is none. */
  private int orderOf(Epoch epoch, View view) {
    if (caught.isEmpty()) {
      return -1;
    }
    Leaf leaf = caught.get().proposal().block().leaf();
    return epoch.equals(leaf.epoch()) ? view.compareTo(leaf.view()) : epoch.compareTo(leaf.epoch());
  }
}

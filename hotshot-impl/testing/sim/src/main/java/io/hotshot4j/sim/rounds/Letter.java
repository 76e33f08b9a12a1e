package io.hotshot4j.sim.rounds;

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
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.core.verify.Verified;
import java.util.Optional;

/** A message on its way to one or more seats; verified once, since all of them verify alike. */
final class Letter {
  final Seat from;
  final Message message;
  final long view;
  private boolean checked;
  private Optional<Verified> verified = Optional.empty();

  Letter(Seat from, Message message) {
    this.from = from;
    this.message = message;
    this.view = viewOf(message);
  }

  /** The first round in which it may arrive. */
  private static long viewOf(Message message) {
    return switch (message) {
      case Proposal _, Vote _, CommitVote _, Timeout _ -> ((ViewMessage) message).view().value();
      case Certificates pair -> {
        long tc = pair.highTc().map(highTc -> highTc.view().value()).orElse(0L);
        yield Math.max(pair.highQc().view().value(), tc);
      }
      case ViewMessage _, PayloadMessage _, RequestMessage _, ResponseMessage _ -> 0;
    };
  }

  /** Returns the verified message, or empty if it is rejected. */
  Optional<Verified> verified(MessageVerifier verifier) {
    if (!checked) {
      checked = true;
      Verification verification = verifier.check(from.peer(), message);
      if (verification instanceof Verification.Passed passed) {
        verified = Optional.of(passed.message());
      }
    }
    return verified;
  }
}

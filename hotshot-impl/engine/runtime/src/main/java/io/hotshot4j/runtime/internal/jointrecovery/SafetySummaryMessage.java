package io.hotshot4j.runtime.internal.jointrecovery;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Announcement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A request for a member's signing state ({@code SafetyRecordSummary}) in a joint recovery (the
 * coordinated restart of a halted chain), or the answer. It is encoded as readiness announcements
 * for epoch 0, the only form that nodes of release 8 know.
 */
record SafetySummaryMessage(Hash plan, Hash nonce, Optional<SafetyRecordSummary> summary) {
  static final Signature UNSIGNED = new Signature(Bytes.EMPTY);
  private static final Epoch NO_EPOCH = new Epoch(0);

  /** Returns the unverified message in a frame, if it has a well-formed one. */
  static Optional<SafetySummaryMessage> in(Ready frame) {
    List<Announcement> parts = frame.announcements();
    if (!frame.next().equals(NO_EPOCH) || parts.size() != 2 && parts.size() != 4) {
      return Optional.empty();
    }
    Hash plan = parts.get(0).committee();
    Hash nonce = parts.get(1).committee();
    return parts.size() == 2
        ? Optional.of(new SafetySummaryMessage(plan, nonce, Optional.empty()))
        : decode(parts.get(2).committee(), parts.get(3))
            .map(summary -> new SafetySummaryMessage(plan, nonce, Optional.of(summary)));
  }

  private static Optional<SafetyRecordSummary> decode(Hash start, Announcement last) {
    long[] numbers = new long[4];
    ByteBuffer.wrap(last.committee().toByteArray()).asLongBuffer().get(numbers);
    if (Arrays.stream(numbers).anyMatch(view -> view < 0 || view > View.MAX_VALUE)) {
      return Optional.empty();
    }
    View[] views = Arrays.stream(numbers).mapToObj(View::new).toArray(View[]::new);
    return Arrays.stream(SafetyRecordSummary.Kind.values())
        .filter(kind -> kind.code == last.protocolVersion())
        .findAny()
        .map(kind -> new SafetyRecordSummary(kind, start, views[0], views[1], views[2], views[3]));
  }

  /** Returns the signature in the frame of an answer. */
  static Signature signature(Ready frame) {
    return frame.announcements().get(3).signature();
  }

  /** Returns what the sender of an answer signs. */
  Statement statement(SigningDomain domain) {
    SafetyRecordSummary own = summary.orElseThrow();
    var content = CanonicalWriter.tagged("hotshot4j/recovery-standing", 4 * Hash.LENGTH);
    content.hash(plan).hash(nonce).hash(own.start()).hash(views(own));
    return Statement.ready(domain, NO_EPOCH, content.sha256(), own.kind().code);
  }

  Ready frame(PublicKey sender, Signature signature) {
    List<Announcement> parts = new ArrayList<>();
    parts.add(new Announcement(sender, plan, 0, UNSIGNED));
    parts.add(new Announcement(sender, nonce, 0, UNSIGNED));
    summary.ifPresent(own -> {
      parts.add(new Announcement(sender, own.start(), 0, UNSIGNED));
      parts.add(new Announcement(sender, views(own), own.kind().code, signature));
    });
    return new Ready(NO_EPOCH, parts);
  }

  private static Hash views(SafetyRecordSummary of) {
    ByteBuffer views = ByteBuffer.allocate(Hash.LENGTH);
    List.of(of.reached(), of.closed(), of.awaited(), of.highQc())
        .forEach(view -> views.putLong(view.value()));
    return Hash.of(views.array());
  }
}

package io.hotshot4j.runtime.internal.wire;

import io.hotshot4j.api.types.Bytes;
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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A member's signed statement to a former member that it stores the payloads of a range of blocks,
 * or, without a signature, the request for one.
 *
 * <p>It travels as an announcement of readiness for epoch 0, which does not exist, with its four
 * numbers in place of the committee hash. Nodes of release 8 know no other form.
 *
 * @param signer the sender
 * @param kind what the numbers mean; it travels as the protocol version
 * @param ended the last epoch of which the former member was a member
 * @param from the first height that the former member asks about
 * @param keptFrom the member has pruned the blocks of the range below this height
 * @param until the first height that the receipt does not cover
 */
public record PayloadStorageReceipt(
    PublicKey signer,
    Kind kind,
    Epoch ended,
    long from,
    long keptFrom,
    long until,
    Signature signature) {
  /** The kinds of receipts. Code 0 is not reused. */
  public enum Kind {
    /** The blocks below {@code keptFrom} are outside the member's retention. */
    RETAINED(1),
    /** The member's log begins at {@code keptFrom}, and it still wants blocks below that. */
    FETCHING(2);

    private final int code;

    Kind(int code) {
      this.code = code;
    }
  }

  private static final Epoch NO_EPOCH = new Epoch(0);
  private static final Signature UNSIGNED = new Signature(Bytes.EMPTY);

  /**
   * Returns a former member's unsigned request for a receipt for the blocks from height {@code
   * from} on.
   */
  public static PayloadStorageReceipt request(PublicKey formerMember, Epoch ended, long from) {
    return new PayloadStorageReceipt(
        formerMember, Kind.RETAINED, ended, from, from, from, UNSIGNED);
  }

  /**
   * Returns whether a {@code Ready} message carries a storage receipt or a request for one, instead
   * of announcing readiness for an epoch. Such a message names epoch 0, which does not exist.
   */
  public static boolean isIn(Ready message) {
    return message.next().equals(NO_EPOCH);
  }

  /**
   * Returns the receipt or request that is packed into a {@code Ready} message for the nonexistent
   * epoch 0, or empty if it is malformed.
   */
  public static Optional<PayloadStorageReceipt> of(Ready message) {
    if (message.announcements().size() != 1) {
      return Optional.empty();
    }
    Announcement only = message.announcements().getFirst();
    ByteBuffer numbers = ByteBuffer.wrap(only.committee().toByteArray());
    long ended = numbers.getLong();
    long from = numbers.getLong();
    long keptFrom = numbers.getLong();
    long until = numbers.getLong();
    boolean valid =
        ended > 0
            && from > 0
            && from <= keptFrom
            && keptFrom <= until
            && Math.max(ended, until) <= View.MAX_VALUE;
    return Stream.of(Kind.values())
        .filter(kind -> valid && kind.code == only.protocolVersion())
        .findFirst()
        .map(kind ->
            new PayloadStorageReceipt(
                only.signer(), kind, new Epoch(ended), from, keptFrom, until, only.signature()));
  }

  public boolean isRequest() {
    return signature.equals(UNSIGNED);
  }

  /** Returns a member's answer to this request, which it has yet to sign. */
  public PayloadStorageReceipt answer(PublicKey member, long firstKept, long firstMissing) {
    return new PayloadStorageReceipt(member, kind, ended, from, firstKept, firstMissing, UNSIGNED);
  }

  /**
   * Returns the unsigned answer of a member that is still fetching the blocks below {@code lowest}.
   */
  public PayloadStorageReceipt stillFetching(PublicKey member, long lowest) {
    return new PayloadStorageReceipt(member, Kind.FETCHING, ended, from, lowest, lowest, UNSIGNED);
  }

  /** Returns a copy with a signature. */
  public PayloadStorageReceipt signed(Signature made) {
    return new PayloadStorageReceipt(signer, kind, ended, from, keptFrom, until, made);
  }

  /** Returns what the member signs, in the domain of the ended epoch. */
  public Statement statement(SigningDomain domain) {
    return Statement.ready(domain, NO_EPOCH, numbers(), kind.code);
  }

  /**
   * Packs this receipt or request for sending, as a {@code Ready} message for the nonexistent epoch
   * 0.
   */
  public Ready message() {
    return new Ready(NO_EPOCH, List.of(new Announcement(signer, numbers(), kind.code, signature)));
  }

  private Hash numbers() {
    ByteBuffer numbers = ByteBuffer.allocate(Hash.LENGTH);
    return Hash.of(
        numbers.putLong(ended.value()).putLong(from).putLong(keptFrom).putLong(until).array());
  }
}

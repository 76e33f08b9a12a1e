package io.hotshot4j.api.crypto;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.View;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Two conflicting statements that one member has signed in one view. Anyone can {@linkplain
 * #objectionTo verify} it. One fault can have many proofs, so penalize a member once for each
 * epoch, and not for each proof. Immutable.
 */
public final class EquivocationProof {
  /**
   * The statement types of which an honest member signs at most one per view. It may sign any
   * number of statements of the other types.
   */
  private static final List<StatementType> EXCLUSIVE =
      List.of(
          StatementType.PROPOSAL,
          StatementType.VOTE,
          StatementType.COMMIT,
          StatementType.DA_VOTE,
          StatementType.TIMEOUT);

  private static final int MAX_BODY_BYTES = 2 * Hash.LENGTH;

  private final Claim first;
  private final Claim second;

  private EquivocationProof(Claim first, Claim second) {
    this.first = first;
    this.second = second;
  }

  /**
   * Returns the proof for two signed statements, in either order, without verifying the signatures.
   *
   * @throws IllegalArgumentException unless they are different proposals, votes, commit votes, DA
   *     votes or timeouts of one key for the same view
   */
  public static EquivocationProof of(Claim one, Claim other) {
    Statement statement = one.statement();
    Bytes body = other.statement().body();
    int order = statement.body().compareTo(body);
    if (order == 0
        || !one.key().equals(other.key())
        || !EXCLUSIVE.contains(statement.type())
        || Math.max(statement.body().length(), body.length()) > MAX_BODY_BYTES
        || !withBody(statement, body).equals(other.statement())) {
      throw new IllegalArgumentException(
          "the statements must differ only in their bodies, and have the same signer and a type of "
              + EXCLUSIVE);
    }
    return order < 0 ? new EquivocationProof(one, other) : new EquivocationProof(other, one);
  }

  private static Statement withBody(Statement same, Bytes body) {
    return new Statement(same.domain(), same.type(), same.epoch(), same.view(), body);
  }

  /** Returns the accused key. */
  public PublicKey culprit() {
    return first.key();
  }

  /** Returns the epoch of both statements. */
  public Epoch epoch() {
    return first.statement().epoch();
  }

  /** Returns the view of both statements. */
  public View view() {
    return first.statement().view();
  }

  /** Returns the two signed statements, sorted by the bytes of their bodies. */
  public List<Claim> statements() {
    return List.of(first, second);
  }

  /**
   * Returns why this does not prove that a member of an epoch has signed both statements in that
   * epoch, or empty if it does.
   *
   * <p>When operators recover a chain from backups, all members vote for the restored block, even
   * an honest one that had voted for another block in that view. After such a recovery, ignore
   * proofs for that block's view.
   */
  public Optional<String> objectionTo(Membership membership, Verifier verifier) {
    if (!epoch().equals(membership.epoch())
        || !first.statement().domain().equals(membership.domain())
        || !view().isAfter(membership.root().view())) {
      return Optional.of(
          "the statements are not from epoch " + membership.epoch() + " of this network");
    }
    if (membership.committee().indexOf(culprit()).isEmpty()) {
      return Optional.of(culprit() + " is not a member in epoch " + epoch());
    }
    return verifier.verifyAll(statements()).cardinality() == 2
        ? Optional.empty()
        : Optional.of(culprit() + " has not signed both statements");
  }

  /** Returns the canonical encoding, which has less than 1 KiB. */
  public Bytes encoded() {
    Statement common = first.statement();
    SigningDomain domain = common.domain();
    CanonicalWriter writer =
        new CanonicalWriter(320)
            .bytes(culprit().encoded())
            .i32(domain.protocolVersion())
            .i64(domain.chainId())
            .hash(domain.genesis())
            .u8(common.type().code())
            .i64(epoch().value())
            .i64(view().value());
    statements()
        .forEach(each -> writer.bytes(each.statement().body()).bytes(each.signature().encoded()));
    return writer.toBytes();
  }

  /** Decodes the result of {@link #encoded}, without verifying it. */
  public static EquivocationProof decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    Bytes key = reader.bytes(PeerId.MAX_LENGTH, "length of a key");
    if (key.isEmpty()) {
      throw new DecodeException("the key is empty");
    }
    Statement common =
        new Statement(
            new SigningDomain(reader.i32(), reader.i64(), reader.hash()),
            type(reader.u8()),
            new Epoch(reader.counter("epoch")),
            new View(reader.counter("view")),
            Bytes.EMPTY);
    Claim first = read(reader, new PublicKey(key), common);
    Claim second = read(reader, new PublicKey(key), common);
    reader.end();
    if (first.statement().body().compareTo(second.statement().body()) >= 0) {
      throw new DecodeException("the two bodies must differ, and be in ascending order");
    }
    return new EquivocationProof(first, second);
  }

  private static StatementType type(int code) throws DecodeException {
    return EXCLUSIVE.stream()
        .filter(type -> type.code() == code)
        .findAny()
        .orElseThrow(
            () -> new DecodeException("statement type " + code + " is none of " + EXCLUSIVE));
  }

  private static Claim read(CanonicalReader reader, PublicKey key, Statement common)
      throws DecodeException {
    return new Claim(
        key,
        withBody(common, reader.bytes(MAX_BODY_BYTES, "length of a body")),
        new Signature(reader.bytes(Signature.MAX_LENGTH, "length of a signature")));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EquivocationProof that && statements().equals(that.statements());
  }

  @Override
  public int hashCode() {
    return statements().hashCode();
  }

  @Override
  public String toString() {
    return "equivocation by %s (%s, epoch %s, view %s)"
        .formatted(culprit(), first.statement().type(), epoch(), view());
  }
}

package io.hotshot4j.node.members;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A proposed change of members or of the limits of a block, and its approvals. Each approval signs
 * all of the change except the approvals.
 */
public final class Change {
  /** An upper bound on the length of any change's {@linkplain #encoded encoding}, in bytes. */
  public static final int MAX_BYTES = 1 << 20;

  private final SigningDomain domain;
  private final Epoch epoch;
  private final Committee current;
  private final ChangeDescriptor descriptor;
  private final Roster next;

  /** The approvals, one for each approving member, in ascending order of the members' indexes. */
  private final List<ChangeApproval> approvals;

  /**
   * Creates a change without approvals. {@link Members#propose} takes these arguments from a
   * running node instead.
   *
   * @throws IllegalArgumentException if a header cannot hold the expiry
   */
  public Change(
      SigningDomain domain,
      Epoch epoch,
      Committee current,
      long number,
      Instant expires,
      Roster next) {
    if (expires.isBefore(Instant.EPOCH) || expires.isAfter(Instant.ofEpochMilli(View.MAX_VALUE))) {
      throw new IllegalArgumentException(
          "the expiry is %s, not from 1970 to %s"
              .formatted(expires, Instant.ofEpochMilli(View.MAX_VALUE)));
    }
    this.domain = domain;
    this.epoch = epoch;
    this.current = current;
    this.descriptor =
        new ChangeDescriptor(
            number, expires.toEpochMilli(), next.seats().size(), next.hash(), Optional.empty());
    this.next = next;
    this.approvals = List.of();
  }

  private Change(Change same, ChangeDescriptor descriptor, List<ChangeApproval> approvals) {
    this.domain = same.domain;
    this.epoch = same.epoch;
    this.current = same.current;
    this.descriptor = descriptor;
    this.next = same.next;
    this.approvals = approvals;
  }

  /**
   * Returns the network's signing domain, with the protocol version of the epoch that the change
   * ends.
   */
  public SigningDomain domain() {
    return domain;
  }

  /** Returns the epoch that the change ends. */
  public Epoch epoch() {
    return epoch;
  }

  /** Returns the committee of the epoch that the change ends. */
  public Committee current() {
    return current;
  }

  /** Returns the sequence number, which must be higher than that of every earlier change. */
  public long number() {
    return descriptor.number();
  }

  /** Returns the latest timestamp of a block that may carry the change. */
  public Instant expires() {
    return Instant.ofEpochMilli(descriptor.expiresMillis());
  }

  /** Returns the members of the next epoch. */
  public Roster next() {
    return next;
  }

  /** Returns the next limits of a block, if the change raises them. */
  public Optional<BlockLimits> limits() {
    return descriptor.limits();
  }

  /**
   * Returns a change without approvals that raises the limits of a block to these.
   *
   * @throws ChangeException if this one changes the members
   */
  public Change raisingTo(BlockLimits limits) {
    if (!next.committee().equals(current)) {
      throw MembersState.membersAndLimits();
    }
    var raising =
        new ChangeDescriptor(
            number(),
            descriptor.expiresMillis(),
            descriptor.size(),
            descriptor.roster(),
            Optional.of(limits));
    return new Change(this, raising, List.of());
  }

  List<ChangeApproval> approvals() {
    return approvals;
  }

  ChangeDescriptor descriptor() {
    return descriptor;
  }

  /** Returns the hash that identifies the change within its network. */
  public Hash hash() {
    return descriptor().hash(epoch, current);
  }

  private Statement statement() {
    return Statement.approval(domain, epoch, hash());
  }

  /**
   * Returns whether the change keeps both the committee and the limits. Such a change cancels
   * earlier changes that have not taken effect.
   */
  public boolean isWithdrawal() {
    return next.committee().equals(current) && limits().isEmpty();
  }

  /** Returns the stake of the members that have approved. */
  public long approvedStake() {
    return current.weightOf(ChangeApproval.signers(approvals));
  }

  /** Returns the current members that have not approved. */
  public List<PublicKey> notApproving() {
    SignerSet signers = ChangeApproval.signers(approvals);
    return IntStream.range(0, current.size())
        .filter(index -> !signers.contains(index))
        .mapToObj(index -> current.member(index).key())
        .toList();
  }

  /**
   * Returns the change with the approval of a current member. Waits for the signer.
   *
   * @throws ChangeException if the signer is not a current member
   */
  public Change approvedBy(Signer signer) {
    int member = indexOf(signer.publicKey());
    Signature signature = signer.sign(statement()).toCompletableFuture().join();
    return with(List.of(new ChangeApproval(member, signature)));
  }

  int indexOf(PublicKey approver) {
    return current
        .indexOf(approver)
        .orElseThrow(() ->
            new ChangeException(
                "invalid_approval",
                "%s is not a member in epoch %s; only the current members approve a change"
                    .formatted(approver, epoch)));
  }

  /** Returns whether both are the same change, whatever their approvals. */
  public boolean isCopyOf(Change other) {
    return statement().equals(other.statement());
  }

  /**
   * Returns this change with the approvals of another copy of it added.
   *
   * @throws ChangeException if the argument is a different change
   */
  public Change merge(Change copy) {
    if (!isCopyOf(copy)) {
      throw ChangeException.invalid(
          "the changes differ: all members must approve copies of one proposal");
    }
    return with(copy.approvals);
  }

  /** Returns the change with more approvals. Each member counts once. */
  Change with(List<ChangeApproval> more) {
    SortedMap<Integer, ChangeApproval> all = new TreeMap<>();
    approvals.forEach(approval -> all.put(approval.member(), approval));
    more.forEach(approval -> all.putIfAbsent(approval.member(), approval));
    return new Change(this, descriptor, List.copyOf(all.values()));
  }

  /** Verifies the signatures of the approvals, without requiring a quorum. */
  void verifyApprovals(Verifier verifier) {
    ChangeApproval.verify(approvals, current, statement(), verifier);
  }

  /** Throws unless the approvals are from more than two thirds of the stake. */
  void requireQuorum() {
    if (approvedStake() < current.quorum()) {
      throw new ChangeException(
          "too_few_approvals",
          ("too few approvals: they have stake %d of %d, and a change needs %d. Get approvals"
                  + " from more of these keys: %s")
              .formatted(
                  approvedStake(),
                  current.totalStake(),
                  current.quorum(),
                  TextFileDecoder.some(notApproving())));
    }
  }

  /** Returns the binary encoding in which the change is submitted to a node. */
  public Bytes encoded() {
    CanonicalWriter writer =
        new CanonicalWriter(1024)
            .hash(domain.genesis())
            .i64(domain.chainId())
            .i32(domain.protocolVersion())
            .i64(epoch.value())
            .i64(descriptor.number())
            .i64(descriptor.expiresMillis());
    Seat.writeAll(writer, current.members().stream().map(Seat::of).toList());
    ChangeApproval.writeAll(Seat.writeAll(writer, next.seats()), approvals);
    limits().ifPresent(raised -> raised.write(writer));
    return writer.toBytes();
  }

  /** Decodes the result of {@link #encoded}, without verifying keys or signatures. */
  public static Change decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    try {
      Hash genesis = reader.hash();
      long chainId = reader.i64();
      SigningDomain domain = new SigningDomain(reader.i32(), chainId, genesis);
      Epoch epoch = new Epoch(reader.counter("epoch"));
      long number = reader.counter("sequence number");
      Instant expires = Instant.ofEpochMilli(reader.counter("expiry"));
      Roster current = new Roster(Seat.readAll(reader));
      if (current.hasAddresses()) {
        throw new DecodeException("the current members must be listed without addresses");
      }
      Roster next = new Roster(Seat.readAll(reader));
      List<ChangeApproval> approvals = ChangeApproval.readAll(reader, current.seats().size());
      Change change = new Change(domain, epoch, current.committee(), number, expires, next);
      if (reader.remaining() > 0) {
        change = change.raisingTo(BlockLimits.read(reader));
      }
      reader.end();
      return change.with(approvals);
    } catch (ChangeException | IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Change that && isCopyOf(that) && approvals.equals(that.approvals);
  }

  @Override
  public int hashCode() {
    return descriptor.hashCode();
  }
}

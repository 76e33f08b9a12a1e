package io.hotshot4j.vid;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.vid.internal.ErasureCode;
import java.math.BigInteger;

/**
 * The number of shares that each member gets, and the number needed to reconstruct a payload.
 * Stakes are divided by their greatest common divisor. If their sum S then exceeds both 1,000 and
 * the member count n, they are scaled to S = max(n, 1,000), rounding up. Reconstruction needs
 * {@code floor(S/3) + 1} shares, so any members with {@link Committee#oneHonest} stake have enough.
 */
public final class VidShape {
  /** The total stake above which stakes are scaled down, unless the member count is higher. */
  public static final int UNSCALED_STAKE = 1000;

  private final int[] firstShares;
  private final int dataShares;
  private final Hash hash;

  private VidShape(int[] counts, int dataShares) {
    this.firstShares = new int[counts.length + 1];
    for (int i = 0; i < counts.length; i++) {
      firstShares[i + 1] = firstShares[i] + counts[i];
    }
    this.dataShares = dataShares;
    this.hash = hash(counts, dataShares);
  }

  /** Returns the allocation of shares to a committee's members. */
  public static VidShape of(Committee committee) {
    BigInteger divisor = BigInteger.ZERO;
    for (Member member : committee.members()) {
      divisor = divisor.gcd(BigInteger.valueOf(member.stake()));
    }
    long gcd = divisor.longValueExact();
    long total = committee.totalStake() / gcd;
    int sum = (int) Math.min(total, Math.max(committee.size(), UNSCALED_STAKE));
    int[] counts =
        committee.members().stream()
            .mapToInt(member -> scaled(member.stake() / gcd, sum, total))
            .toArray();
    return new VidShape(counts, sum / 3 + 1);
  }

  private static int scaled(long stake, long sum, long total) {
    BigInteger[] quotient =
        BigInteger.valueOf(stake)
            .multiply(BigInteger.valueOf(sum))
            .divideAndRemainder(BigInteger.valueOf(total));
    return quotient[0].intValueExact() + quotient[1].signum();
  }

  /** Returns the number of members. */
  public int members() {
    return firstShares.length - 1;
  }

  /** Returns the total number of shares. */
  public int shares() {
    return firstShares[members()];
  }

  /** Returns the number of shares needed to reconstruct a payload. */
  public int dataShares() {
    return dataShares;
  }

  /** Returns the index of a member's first share. */
  public int firstShare(int member) {
    return firstShares[member];
  }

  /** Returns the number of shares that a member gets. */
  public int sharesOf(int member) {
    return firstShares[member + 1] - firstShares[member];
  }

  /** Returns the size of each share, in bytes, for a payload of this length. */
  public int shareLength(int payloadLength) {
    return ErasureCode.shareLength(payloadLength, dataShares, shares());
  }

  /** Returns the hash of this shape, which a commitment includes. */
  Hash hash() {
    return hash;
  }

  private static Hash hash(int[] counts, int dataShares) {
    CanonicalWriter writer =
        CanonicalWriter.tagged("hotshot/vid/shape", 4 * counts.length + 8)
            .i32(dataShares)
            .i32(counts.length);
    for (int count : counts) {
      writer.i32(count);
    }
    return writer.sha256();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof VidShape that && hash.equals(that.hash);
  }

  @Override
  public int hashCode() {
    return hash.hashCode();
  }

  @Override
  public String toString() {
    return shares() + " shares of " + members() + " members, any " + dataShares + " suffice";
  }
}

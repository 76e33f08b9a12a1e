package io.hotshot4j.vid;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.vid.internal.Codeword;
import io.hotshot4j.vid.internal.ErasureCode;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The erasure code of {@link VidScheme} with any ratio of needed to total shares, without
 * commitments. The caller must verify the shares that it decodes. An instance builds tables, so
 * reuse it.
 */
public final class ReedSolomon {
  private final ErasureCode code;
  private final int shares;

  private ReedSolomon(int needed, int shares) {
    this.code = new ErasureCode(needed, shares);
    this.shares = shares;
  }

  /**
   * Returns a code in which any {@code needed} of the shares restore the data.
   *
   * @throws IllegalArgumentException unless {@code 1 <= needed <= shares <= 16384}
   */
  public static ReedSolomon of(int needed, int shares) {
    return new ReedSolomon(needed, shares);
  }

  /** Returns the size of each share, in bytes, for data of this length. */
  public static int shareLength(int length, int needed, int shares) {
    return ErasureCode.shareLength(length, needed, shares);
  }

  /** Encodes data, which must not be empty, into shares. */
  public List<Bytes> encode(Bytes data) {
    Codeword codeword = code.encode(data);
    return IntStream.range(0, shares).mapToObj(i -> codeword.shares(i, 1)).toList();
  }

  /**
   * Restores data of this length from shares by their index.
   *
   * @throws IllegalArgumentException if there are too few, or their lengths differ
   */
  public Bytes decode(SortedMap<Integer, Bytes> known, int length) {
    return code.recover(known).slice(0, length);
  }
}

package io.hotshot4j.vid.internal;

import io.hotshot4j.api.types.Bytes;

/**
 * All shares of a payload in sequence: the payload, zero padding up to the end of the data shares,
 * and the parity shares. Shares that lie entirely within the payload are not copied.
 */
public final class Codeword {
  private final Bytes payload;
  private final int shareLength;
  private final int wholeShares;
  private final byte[] rest;

  Codeword(Bytes payload, int dataShares, int shares, int shareLength) {
    this.payload = payload;
    this.shareLength = shareLength;
    this.wholeShares = Math.min(dataShares, payload.length() / shareLength);
    this.rest = new byte[Math.multiplyExact(shares - wholeShares, shareLength)];
    int whole = wholeShares * shareLength;
    payload.slice(whole, payload.length() - whole).copyTo(rest, 0);
  }

  /**
   * Returns {@code count} consecutive shares. They are copied only if they start within the shares
   * that consist only of payload bytes, and extend beyond them.
   */
  public Bytes shares(int first, int count) {
    int length = count * shareLength;
    if (first >= wholeShares) {
      return Bytes.wrap(rest, offset(first), length);
    }
    if (first + count <= wholeShares) {
      return payload.slice(offset(first), length);
    }
    int fromPayload = (wholeShares - first) * shareLength;
    byte[] joined = new byte[length];
    payload.slice(offset(first), fromPayload).copyTo(joined, 0);
    System.arraycopy(rest, 0, joined, fromPayload, length - fromPayload);
    return Bytes.wrap(joined);
  }

  /**
   * Returns the array with the shares that are not slices of the payload: the zero-padded data
   * shares and the parity shares.
   */
  byte[] rest() {
    return rest;
  }

  int offset(int share) {
    return share < wholeShares ? share * shareLength : (share - wholeShares) * shareLength;
  }
}

package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.json.Json;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The Engine API's payload attributes: the values of an execution block that consensus chooses and
 * the execution client takes as given.
 */
record Attributes(long timestamp, Bytes feeRecipient, Hash prevRandao, Hash beaconRoot) {
  static final int ADDRESS_LENGTH = 20;
  private static final int VIEW_OFFSET = Hash.LENGTH - Long.BYTES;

  Attributes {
    if (feeRecipient.length() != ADDRESS_LENGTH) {
      throw new IllegalArgumentException(
          "a fee recipient must have 20 bytes, not " + feeRecipient.length());
    }
  }

  /**
   * Returns the attributes of the execution block proposed in a view. Its {@code prevRandao} is
   * derived from the view and the parent leaf, and so differs in every view.
   *
   * @param hasSecondRules whether the leader may choose the fee recipient; see {@link Fees}
   */
  static Attributes of(
      long timestamp, Bytes feeRecipient, View view, Hash parentLeaf, boolean hasSecondRules) {
    Hash randao =
        hasSecondRules
            ? secondRandao(parentLeaf, view.value())
            : CanonicalWriter.tagged("hotshot4j/prev-randao", Long.BYTES + Hash.LENGTH)
                .i64(view.value())
                .hash(parentLeaf)
                .sha256();
    return new Attributes(timestamp, feeRecipient, randao, parentLeaf);
  }

  private static Hash secondRandao(Hash parentLeaf, long view) {
    Hash base =
        CanonicalWriter.tagged("hotshot4j/prev-randao-2", Hash.LENGTH).hash(parentLeaf).sha256();
    ByteBuffer bytes = ByteBuffer.wrap(base.toByteArray());
    return Hash.of(bytes.putLong(VIEW_OFFSET, bytes.getLong(VIEW_OFFSET) ^ view).array());
  }

  /**
   * Returns whether {@code prevRandao} has the value that marks a block of {@code view} as one
   * whose leader may choose the fee recipient (the second rules of {@link Fees}).
   */
  boolean hasSecondRules(View view) {
    return equals(of(timestamp, feeRecipient, view, beaconRoot, true));
  }

  /**
   * Returns whether a decided block's {@code prevRandao} marks it as one whose leader may choose
   * the fee recipient (the second rules of {@link Fees}). It does not need the block's view, which
   * may be pruned.
   */
  static boolean hasSecondRules(Hash prevRandao, Hash beaconRoot) {
    byte[] expected = secondRandao(beaconRoot, 0).toByteArray();
    return Arrays.equals(prevRandao.toByteArray(), 0, VIEW_OFFSET, expected, 0, VIEW_OFFSET);
  }

  /** Returns the Engine API's {@code PayloadAttributesV3}. */
  Map<String, Object> toJson(List<Withdrawal> withdrawals) {
    return Map.of(
        "timestamp", Json.quantity(timestamp),
        "prevRandao", prevRandao,
        "suggestedFeeRecipient", feeRecipient,
        "withdrawals", Withdrawal.toJson(withdrawals),
        "parentBeaconBlockRoot", beaconRoot);
  }
}

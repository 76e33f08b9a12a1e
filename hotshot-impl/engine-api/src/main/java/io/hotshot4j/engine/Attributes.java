package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.support.internal.json.Json;
import java.util.List;
import java.util.Map;

/** The values of an execution block that consensus chooses and the client takes as given. */
record Attributes(long timestamp, Bytes feeRecipient, Hash prevRandao, Hash beaconRoot) {
  static final int ADDRESS_LENGTH = 20;

  Attributes {
    if (feeRecipient.length() != ADDRESS_LENGTH) {
      throw new IllegalArgumentException(
          "a fee recipient must have 20 bytes, not " + feeRecipient.length());
    }
  }

  /**
   * Returns the attributes of the block of a view. They differ in every view.
   *
   * @param hasSecondRules whether the block follows the second rules for {@link Fees}
   */
  static Attributes of(
      long timestamp, Bytes feeRecipient, View view, Hash parentLeaf, boolean hasSecondRules) {
    String tag = hasSecondRules ? "hotshot4j/prev-randao-2" : "hotshot4j/prev-randao";
    Hash randao =
        CanonicalWriter.tagged(tag, Long.BYTES + Hash.LENGTH)
            .i64(view.value())
            .hash(parentLeaf)
            .sha256();
    return new Attributes(timestamp, feeRecipient, randao, parentLeaf);
  }

  /** Returns whether these are attributes of a view's block under the second rules. */
  boolean hasSecondRules(View view) {
    return equals(of(timestamp, feeRecipient, view, beaconRoot, true));
  }

  /** Returns the Engine API's {@code PayloadAttributesV3}. */
  Map<String, Object> toJson() {
    return Map.of(
        "timestamp", Json.quantity(timestamp),
        "prevRandao", prevRandao,
        "suggestedFeeRecipient", feeRecipient,
        "withdrawals", List.of(),
        "parentBeaconBlockRoot", beaconRoot);
  }
}

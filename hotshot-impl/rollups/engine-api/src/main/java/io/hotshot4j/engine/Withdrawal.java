package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A withdrawal of the Engine API, which mints coins without running code. This chain uses it to
 * credit a deposit from L1.
 *
 * @param index the index of the message from L1
 */
record Withdrawal(long index, Bytes address, long gwei) {
  /**
   * Returns the deposits in a batch of L1 messages, as the withdrawals that mint them. A message is
   * a deposit if it has an amount and its data is an address; a bridge sends amounts in no other
   * form.
   */
  static List<Withdrawal> of(Optional<L1Entry> entry) {
    return entry.stream()
        .flatMap(found -> found.batch().messages().stream())
        .filter(it -> it.gwei() > 0 && it.data().length() == Attributes.ADDRESS_LENGTH)
        .map(it -> new Withdrawal(it.index(), it.data(), it.gwei()))
        .toList();
  }

  /** Reads a list of {@code WithdrawalV1}. */
  static List<Withdrawal> fromJson(Json list) throws JsonException {
    List<Withdrawal> all = new ArrayList<>();
    for (Json each : list.items()) {
      all.add(
          new Withdrawal(
              each.field("index").counter(),
              each.field("address").bytes(),
              each.field("amount").counter()));
    }
    return all;
  }

  /** Returns a list of {@code WithdrawalV1}. */
  static List<?> toJson(List<Withdrawal> all) {
    return all.stream()
        .map(each ->
            Map.of(
                "index", Json.quantity(each.index),
                "validatorIndex", Json.quantity(0),
                "address", each.address,
                "amount", Json.quantity(each.gwei)))
        .toList();
  }
}

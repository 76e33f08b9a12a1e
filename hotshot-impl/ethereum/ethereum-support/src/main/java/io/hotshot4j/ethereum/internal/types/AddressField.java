package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses the field in which a genesis file gives a member's {@link MemberAddress}. */
public final class AddressField {
  /** The name of the field. */
  public static final String NAME = "ethereum";

  private AddressField() {}

  /**
   * Returns the application data of a genesis whose members have these fields.
   *
   * @param source the call or command that writes such a field, for the message of a failure
   * @throws IllegalArgumentException if a field is invalid
   */
  public static Bytes genesisOf(
      Committee committee, List<Map<String, String>> members, String source) {
    List<Optional<MemberAddress>> addresses = new ArrayList<>();
    for (Map<String, String> member : members) {
      String text = member.getOrDefault(NAME, "");
      try {
        addresses.add(
            text.isEmpty()
                ? Optional.empty()
                : Optional.of(MemberAddress.decode(Bytes.ofHex(text))));
      } catch (DecodeException | IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "member %s, 'ethereum' is '%s', not a value from %s: %s"
                .formatted(addresses.size(), text, source, e.getMessage()),
            e);
      }
    }
    try {
      return EthereumCommittee.genesisOf(committee, addresses);
    } catch (DecodeException e) {
      throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
    }
  }
}

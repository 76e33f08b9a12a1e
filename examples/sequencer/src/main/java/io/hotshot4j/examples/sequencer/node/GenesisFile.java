package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.sequencer.text.JsonFields;
import io.hotshot4j.storage.GenesisFile.Extension;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.MemberAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The library's {@linkplain io.hotshot4j.storage.GenesisFile genesis file}, with Ed25519 keys and
 * one more field for each member.
 *
 * <p>{@code ethereum} is the address with which a member signs for contracts, and its proof, as
 * printed by {@code keygen --member}. These fields are an alternative to listing all addresses in
 * {@code application}.
 */
public final class GenesisFile {
  private GenesisFile() {}

  /** Formats a genesis as the content of a genesis file. */
  public static String format(Genesis genesis) {
    return io.hotshot4j.storage.GenesisFile.format(genesis);
  }

  /**
   * Reads a genesis file.
   *
   * @throws SequencerException if the file is unreadable or invalid
   */
  public static Genesis read(Path file) {
    try {
      return io.hotshot4j.storage.GenesisFile.read(file, new Ethereum());
    } catch (HotShotException e) {
      throw new SequencerException(
          String.valueOf(e.getMessage()), Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /**
   * Parses the content of a genesis file.
   *
   * @throws IllegalArgumentException if the content is invalid
   */
  public static Genesis parse(String text) {
    return io.hotshot4j.storage.GenesisFile.parse(text, new Ethereum());
  }

  private static final class Ethereum implements Extension {
    @Override
    public PublicKey key(String hex) {
      return JsonFields.key(hex);
    }

    @Override
    public Set<String> memberFields() {
      return Set.of("ethereum");
    }

    @Override
    public Bytes application(Genesis plain, List<Map<String, String>> members) {
      Bytes given = plain.application();
      Bytes addresses = addresses(members, plain.committee());
      if (!given.isEmpty() && !addresses.isEmpty() && !given.equals(addresses)) {
        throw new IllegalArgumentException(
            "'application' conflicts with the members' 'ethereum' fields; remove one");
      }
      return addresses.isEmpty() ? given : addresses;
    }
  }

  private static Bytes addresses(List<Map<String, String>> members, Committee committee) {
    List<Optional<MemberAddress>> addresses = new ArrayList<>();
    for (Map<String, String> member : members) {
      String text = member.getOrDefault("ethereum", "");
      try {
        addresses.add(
            text.isEmpty()
                ? Optional.empty()
                : Optional.of(MemberAddress.decode(Bytes.ofHex(text))));
      } catch (DecodeException | IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "member %s, 'ethereum' is '%s', not a value printed by keygen --member: %s"
                .formatted(addresses.size(), text, e.getMessage()),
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

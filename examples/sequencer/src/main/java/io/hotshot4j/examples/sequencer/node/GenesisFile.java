package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.examples.sequencer.text.JsonFields.checkFields;
import static io.hotshot4j.examples.sequencer.text.JsonFields.key;
import static io.hotshot4j.examples.sequencer.text.JsonFields.number;
import static io.hotshot4j.examples.sequencer.text.JsonFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.examples.common.text.StrictJson;
import io.hotshot4j.examples.common.text.UserText;
import io.hotshot4j.examples.ethereum.EthereumCommittee;
import io.hotshot4j.examples.ethereum.MemberAddress;
import io.hotshot4j.examples.sequencer.text.GenesisText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and formats genesis files:
 *
 * <pre>{@code
 * {
 *   "chainId": 0,
 *   "members": [{"key": "<64 hex digits>", "stake": 1, "ethereum": "0x..."}],
 *   "maxTransactions": 10000,
 *   "maxBlockBytes": 4194304,
 *   "daCommittee": 4,
 *   "application": "",
 *   "initialState": "0x...",
 *   "hash": "0x..."
 * }
 * }</pre>
 *
 * Only {@code members} is required. Without {@code daCommittee}, the size of the data availability
 * committee, all members keep all payloads. {@code initialState}, the application's commitment to
 * its state before the first block, is zero if left out. {@code hash}, if there, must be that of
 * the rest.
 *
 * <p>{@code ethereum} is the address with which a member signs for contracts, and its proof, as
 * printed by {@code keygen --member}. These fields are an alternative to listing all addresses in
 * {@code application}.
 */
public final class GenesisFile {
  private static final int MAX_LENGTH = 4 << 20;
  private static final Set<String> FIELDS =
      Set.of(
          "chainId",
          "members",
          "maxTransactions",
          "maxBlockBytes",
          "daCommittee",
          "application",
          "initialState",
          "hash");
  private static final Set<String> MEMBER_FIELDS = Set.of("key", "stake", "ethereum");

  private GenesisFile() {}

  /** Formats a genesis as the content of a genesis file. */
  public static String format(Genesis genesis) {
    return GenesisText.of(genesis);
  }

  /**
   * Reads a genesis file.
   *
   * @throws SequencerException if the file is unreadable or invalid
   */
  public static Genesis read(Path file) {
    try {
      return parse(UserText.read(file, MAX_LENGTH));
    } catch (IOException e) {
      throw new SequencerException("cannot read the genesis file " + file + ": " + e, e);
    } catch (SequencerException | IllegalArgumentException | ArithmeticException e) {
      throw new SequencerException(
          "the genesis file " + file + " is not valid: " + e.getMessage(), e);
    }
  }

  /**
   * Parses the content of a genesis file.
   *
   * @throws SequencerException or {@link IllegalArgumentException} if the content is invalid
   */
  public static Genesis parse(String text) {
    JsonNode root = StrictJson.tree(text.getBytes(StandardCharsets.UTF_8));
    checkFields(root, FIELDS, "the genesis");
    List<Member> members = new ArrayList<>();
    JsonNode list = root.path("members");
    if (!list.isArray() || list.isEmpty()) {
      throw new SequencerException("'members' must be a list of {\"key\", \"stake\"} objects");
    }
    for (JsonNode member : list) {
      members.add(member(member, members.size()));
    }
    Committee committee = Committee.of(members);
    Genesis genesis =
        Genesis.of(committee)
            .withChainId(number(root, "chainId", 0, 0, Long.MAX_VALUE))
            .withMaxTransactions(
                (int)
                    number(
                        root,
                        "maxTransactions",
                        Genesis.DEFAULT_MAX_TRANSACTIONS,
                        0,
                        Integer.MAX_VALUE))
            .withMaxBlockBytes(
                (int)
                    number(
                        root,
                        "maxBlockBytes",
                        Genesis.DEFAULT_MAX_BLOCK_BYTES,
                        0,
                        Integer.MAX_VALUE))
            .withAvailability(availability(root, members.size()))
            .withApplication(application(root, committee))
            .withInitialState(initialState(root));
    String hash = text(root, "hash");
    if (!hash.isEmpty() && !hash.equalsIgnoreCase(genesis.hash().toString())) {
      throw new SequencerException(
          "'hash' is %s, but the other fields have hash %s: correct or remove it"
              .formatted(hash, genesis.hash()));
    }
    return genesis;
  }

  private static Availability availability(JsonNode root, int members) {
    return root.has("daCommittee")
        ? Availability.committee((int) number(root, "daCommittee", 1, 1, members))
        : Availability.ALL;
  }

  private static Bytes application(JsonNode root, Committee committee) {
    String text = text(root, "application");
    Bytes said;
    try {
      said = Bytes.ofHex(text);
    } catch (IllegalArgumentException e) {
      throw new SequencerException("'application' is '" + text + "', not pairs of hex digits", e);
    }
    Bytes addresses = addresses(root.path("members"), committee);
    if (!said.isEmpty() && !addresses.isEmpty() && !said.equals(addresses)) {
      throw new SequencerException(
          "'application' conflicts with the members' 'ethereum' fields; remove one");
    }
    return addresses.isEmpty() ? said : addresses;
  }

  private static Bytes addresses(JsonNode members, Committee committee) {
    List<Optional<MemberAddress>> addresses = new ArrayList<>();
    for (JsonNode member : members) {
      String text = text(member, "ethereum");
      try {
        addresses.add(
            text.isEmpty()
                ? Optional.empty()
                : Optional.of(MemberAddress.decode(Bytes.ofHex(text))));
      } catch (DecodeException | IllegalArgumentException e) {
        throw new SequencerException(
            "member %s, 'ethereum' is '%s', not a value printed by keygen --member: %s"
                .formatted(addresses.size(), text, e.getMessage()),
            e);
      }
    }
    try {
      return EthereumCommittee.genesisOf(committee, addresses);
    } catch (DecodeException e) {
      throw new SequencerException(String.valueOf(e.getMessage()), e);
    }
  }

  private static Hash initialState(JsonNode root) {
    if (!root.has("initialState")) {
      return Hash.ZERO;
    }
    String text = text(root, "initialState");
    try {
      return Hash.parse(text);
    } catch (IllegalArgumentException e) {
      throw new SequencerException("'initialState' is '" + text + "', not 0x and 64 hex digits", e);
    }
  }

  private static Member member(JsonNode member, int index) {
    String where = "member " + index;
    checkFields(member, MEMBER_FIELDS, where);
    try {
      return new Member(key(text(member, "key")), number(member, "stake", 1, 0, Long.MAX_VALUE));
    } catch (SequencerException | IllegalArgumentException e) {
      throw new SequencerException(where + ", " + e.getMessage(), e);
    }
  }
}

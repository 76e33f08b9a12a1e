package io.hotshot4j.storage;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonFileFieldReader;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a {@link Genesis} as JSON:
 *
 * <pre>{@code
 * {
 *   "chainId": 0,
 *   "protocolVersion": 4,
 *   "members": [{"key": "<hex digits>", "stake": 1}],
 *   "maxTransactions": 10000,
 *   "maxBlockBytes": 4194304,
 *   "daCommittee": 4,
 *   "application": "<hex digits>",
 *   "l1ChainId": 1,
 *   "stateRules": 4,
 *   "machineVersion": 1,
 *   "initialState": "0x...",
 *   "hash": "0x..."
 * }
 * }</pre>
 *
 * Only the members' keys are required. An absent field has the same meaning in every release, so
 * that a stored file keeps its hash. The stake, {@code protocolVersion} and {@code stateRules} are
 * then 1, the limits are those above, and the other fields are zero or empty. If {@code hash} is
 * present, it must be the hash of the genesis. Unknown and duplicate fields are errors.
 *
 * <p>{@code stateRules} and {@code machineVersion} are for state machines. An absent {@code
 * machineVersion} is 1, and from {@code stateRules} 3 on is recorded as unspecified. An EVM chain
 * with {@code stateRules} 2 allows fee addresses. {@code l1ChainId} names the only L1 on which the
 * network may settle.
 *
 * <p>To read a file whose members have {@code ethereum} fields, call {@code read(path, new
 * EthereumFields())}, as the builder of a node does.
 */
public final class GenesisFile {
  private static final int MAX_BYTES = 4 << 20;
  private static final int MAX_VALUES = 16 * Committee.MAX_MEMBERS;
  private static final Extension NONE = new Extension() {};
  private static final Set<String> FIELDS =
      Set.of(
          "chainId",
          "protocolVersion",
          "members",
          "maxTransactions",
          "maxBlockBytes",
          "daCommittee",
          "application",
          "l1ChainId",
          "stateRules",
          "machineVersion",
          "initialState",
          "hash");

  /**
   * An application's additions to the format. Its methods reject a file by throwing an {@link
   * IllegalArgumentException}.
   */
  public interface Extension {
    /** Parses a member's key. The default accepts keys of any signature scheme. */
    default PublicKey key(String hex) {
      return PublicKey.parse(hex);
    }

    /** Returns the names of the additional string fields that a member may have. */
    default Set<String> memberFields() {
      return Set.of();
    }

    /**
     * Returns the application's genesis data.
     *
     * @param plain the genesis that the standard fields describe
     * @param members each member's additional fields; a missing field is an empty string
     */
    default Bytes application(Genesis plain, List<Map<String, String>> members) {
      return plain.application();
    }
  }

  private GenesisFile() {}

  /**
   * Reads a file of at most 4 MiB, in UTF-8 or in UTF-16 with a byte order mark.
   *
   * @throws HotShotException if the file is unreadable or invalid
   */
  public static Genesis read(Path file) {
    return read(file, NONE);
  }

  /** Like {@link #read(Path)}, for an extended format. */
  public static Genesis read(Path file, Extension extension) {
    try {
      return parse(TextFileDecoder.read(file, MAX_BYTES), extension);
    } catch (IOException e) {
      throw new HotShotException(
          "cannot read the genesis file " + file + ": " + FailureText.describe(e), e);
    } catch (IllegalArgumentException e) {
      throw new HotShotException(
          "the genesis file " + file + " is not valid: " + e.getMessage(), e);
    }
  }

  /**
   * Creates or replaces a file, atomically and durably.
   *
   * @throws HotShotException if that fails
   */
  public static void write(Path file, Genesis genesis) {
    try {
      DurableFiles.writePublic(file, Bytes.ofUtf8(format(genesis)).toByteArray());
    } catch (IOException e) {
      throw new HotShotException(
          "cannot write the genesis file " + file + ": " + FailureText.describe(e), e);
    }
  }

  /**
   * Returns the content of a genesis file, with the hash and every field that has a value: {@code
   * daCommittee} has none in a network without one.
   */
  public static String format(Genesis genesis) {
    StringJoiner members = new StringJoiner(", ", "[ ", " ]");
    for (Member member : genesis.committee().members()) {
      members.add(
          "{\n    \"key\" : \"%s\",\n    \"stake\" : %s\n  }"
              .formatted(member.key(), member.stake()));
    }
    StringJoiner fields = new StringJoiner(",\n  ", "{\n  ", "\n}\n");
    fields.add("\"chainId\" : " + genesis.chainId());
    fields.add("\"protocolVersion\" : " + genesis.protocolVersion());
    fields.add("\"members\" : " + members);
    fields.add("\"maxTransactions\" : " + genesis.maxTransactions());
    fields.add("\"maxBlockBytes\" : " + genesis.maxBlockBytes());
    if (genesis.availability().isDispersed()) {
      fields.add("\"daCommittee\" : " + genesis.availability().committeeSize());
    }
    GenesisRulesAndMachineVersion rules = GenesisRulesAndMachineVersion.of(genesis);
    // Versions that the fields cannot express, such as a later release's, stay in the application
    // data.
    Genesis plain = genesis.withApplication(GenesisRulesAndMachineVersion.otherData(genesis));
    boolean hasRules = rules.isSupported() && rules.applyTo(plain).equals(genesis);
    Bytes application = hasRules ? GenesisL1.otherData(genesis) : genesis.application();
    fields.add("\"application\" : \"" + application.toHex() + '"');
    if (hasRules) {
      GenesisL1.chainId(genesis).ifPresent(id -> fields.add("\"l1ChainId\" : " + id));
      fields.add("\"stateRules\" : " + rules.rules());
      if (rules.machineVersion() != GenesisRulesAndMachineVersion.UNNAMED) {
        fields.add("\"machineVersion\" : " + rules.machineVersion());
      }
    }
    fields.add("\"initialState\" : \"" + genesis.initialState() + '"');
    return fields.add("\"hash\" : \"" + genesis.hash() + '"').toString();
  }

  /**
   * Parses the content of a genesis file.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public static Genesis parse(String text) {
    return parse(text, NONE);
  }

  /** Like {@link #parse(String)}, for an extended format. */
  public static Genesis parse(String text, Extension extension) {
    JsonFileFieldReader root =
        new JsonFileFieldReader(Json.parseStrictly(text, MAX_VALUES), "the genesis");
    root.allowOnly(FIELDS);
    List<Entry> entries = new ArrayList<>();
    for (Object member : root.list("members")) {
      entries.add(entry(member, "member " + entries.size(), extension));
    }
    Genesis plain = standardFields(committee(entries), root);
    Genesis genesis =
        plain.withApplication(
            extension.application(plain, entries.stream().map(Entry::additions).toList()));
    if (root.has("l1ChainId")) {
      genesis = GenesisL1.naming(genesis, root.number("l1ChainId", 0, 1, Long.MAX_VALUE));
    }
    if (root.has("stateRules") || root.has("machineVersion")) {
      int rules = (int) root.number("stateRules", 1, 1, GenesisRulesAndMachineVersion.NEWEST);
      int version = (int) root.number("machineVersion", rules < 3 ? 1 : 0, 1, Integer.MAX_VALUE);
      genesis = new GenesisRulesAndMachineVersion(rules, version).applyTo(genesis);
    }
    String hash = root.text("hash");
    if (!hash.isEmpty() && !hash.equalsIgnoreCase(genesis.hash().toString())) {
      throw new IllegalArgumentException(
          ("'hash' is %s, but the other fields have hash %s: if you changed them on purpose,"
                  + " correct or remove it")
              .formatted(JsonFileFieldReader.shorten(hash), genesis.hash()));
    }
    return genesis;
  }

  private record Entry(Member member, Map<String, String> additions) {}

  private static Entry entry(@Nullable Object value, String name, Extension extension) {
    JsonFileFieldReader member = new JsonFileFieldReader(value, name);
    Set<String> known = new HashSet<>(extension.memberFields());
    known.addAll(List.of("key", "stake"));
    if (member.has("ethereum") && !known.contains("ethereum")) {
      // Rejects the 'ethereum' field with its own message. The usual one for an unknown field would
      // lead the user to remove it, which changes the genesis.
      throw new IllegalArgumentException(
          name
              + " has an 'ethereum' field, which is part of the genesis but only a node can read;"
              + " pass the file's path to its builder, or call GenesisFile.read(path, new EthereumFields())");
    }
    member.allowOnly(known);
    try {
      Map<String, String> additions = new HashMap<>();
      extension.memberFields().forEach(field -> additions.put(field, member.text(field)));
      PublicKey key = extension.key(member.text("key"));
      return new Entry(new Member(key, member.number("stake", 1, 0, Long.MAX_VALUE)), additions);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ", " + e.getMessage(), e);
    }
  }

  private static Committee committee(List<Entry> entries) {
    if (entries.isEmpty()) {
      throw new IllegalArgumentException(
          "'members' must be a list of {\"key\", \"stake\"} objects");
    }
    try {
      return Committee.of(entries.stream().map(Entry::member).toList());
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException("the total stake is too large: " + e.getMessage(), e);
    }
  }

  /**
   * Reads the fields that are components of a genesis. The values for absent fields are part of the
   * format, so they do not follow the defaults of {@link Genesis#of}.
   */
  private static Genesis standardFields(Committee committee, JsonFileFieldReader root) {
    int max = Integer.MAX_VALUE;
    int daCommittee = (int) root.number("daCommittee", 0, 1, committee.size());
    return new Genesis(
        root.number("chainId", 0, 0, Long.MAX_VALUE),
        committee,
        (int) root.number("maxTransactions", 10_000, 0, max),
        (int) root.number("maxBlockBytes", 4 << 20, 0, max),
        daCommittee == 0 ? Availability.ALL : Availability.committee(daCommittee),
        (int) root.number("protocolVersion", SigningDomain.FIRST_VERSION, 1, max),
        hex(root, "application", Bytes::ofHex, "pairs of hex digits"),
        root.has("initialState")
            ? hex(root, "initialState", Hash::parse, "0x and 64 hex digits")
            : Hash.ZERO);
  }

  private static <T> T hex(
      JsonFileFieldReader root, String field, Function<String, T> parser, String form) {
    String text = root.text(field);
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'" + field + "' is '" + JsonFileFieldReader.shorten(text) + "', not " + form, e);
    }
  }
}

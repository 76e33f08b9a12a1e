package io.hotshot4j.node.members;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.node.internal.MemberKeyParser;
import io.hotshot4j.node.internal.NodeAdviceNames;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonFileFieldReader;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON files that operators exchange: a change, and the entry of a new member. */
public final class ChangeFile {
  private static final int MAX_LENGTH = 16 << 20;

  /** Enough JSON values for two of the largest committees, and an approval from each member. */
  private static final int MAX_VALUES = 16 * Committee.MAX_MEMBERS;

  private static final Set<String> FIELDS =
      Set.of(
          "genesis",
          "chainId",
          "protocolVersion",
          "epoch",
          "number",
          "expires",
          "current",
          "members",
          "limits",
          "approvals");

  private static final Set<String> OPTIONAL_FIELDS = Set.of("limits", "approvals");

  /** ISO 8601, with an offset in any of its forms. */
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .parseLenient()
          .appendOffset("+HH", "Z")
          .toFormatter(Locale.ROOT);

  private ChangeFile() {}

  /** Returns the content of a change file. */
  public static String format(Change change) {
    SigningDomain domain = change.domain();
    return """
    {
      "genesis" : "%s",
      "chainId" : %s,
      "protocolVersion" : %s,
      "epoch" : %s,
      "number" : %s,
      "expires" : "%s",
      "current" : %s,
      "members" : %s,%s
      "approvals" : %s
    }
    """
        .formatted(
            domain.genesis(),
            domain.chainId(),
            domain.protocolVersion(),
            change.epoch().value(),
            change.number(),
            change.expires(),
            objects(change.current().members().stream().map(Seat::of).map(ChangeFile::fields)),
            objects(change.next().seats().stream().map(ChangeFile::fields)),
            change.limits().map(ChangeFile::line).orElse(""),
            objects(change.approvals().stream().map(each -> fields(change, each))));
  }

  /** Returns a new member's entry, in one line. It contains no secret. */
  public static String format(Seat seat) {
    return "{" + String.join(", ", fields(seat)).replace(" : ", ": ") + "}";
  }

  private static String line(BlockLimits limits) {
    return "\n  \"limits\" : { \"maxBlockBytes\" : %s, \"maxTransactions\" : %s },"
        .formatted(limits.maxBlockBytes(), limits.maxTransactions());
  }

  private static List<String> fields(Seat seat) {
    List<String> fields = new ArrayList<>();
    fields.add(quoted("key", seat.key()));
    fields.add("\"stake\" : " + seat.member().stake());
    seat.ethereum().ifPresent(found -> fields.add(quoted("ethereum", "0x" + found.toHex())));
    return fields;
  }

  private static List<String> fields(Change change, ChangeApproval approval) {
    return List.of(
        quoted("key", change.current().member(approval.member()).key()),
        quoted("signature", approval.signature().encoded().toHex()));
  }

  private static String quoted(String field, Object value) {
    return "\"%s\" : \"%s\"".formatted(field, value);
  }

  private static String objects(Stream<List<String>> all) {
    return all.map(fields -> " {\n    " + String.join(",\n    ", fields) + "\n  }")
        .collect(Collectors.joining(",", "[", " ]"));
  }

  /**
   * Creates a change file, or replaces it atomically and keeps its permissions, so that no approval
   * can be lost.
   *
   * @throws ChangeException if the file cannot be written
   */
  public static void write(Path file, Change change) {
    byte[] content = format(change).getBytes(StandardCharsets.UTF_8);
    try {
      if (!Files.exists(file)) {
        DurableFiles.writePublic(file, content);
        return;
      }
      if (!Files.isRegularFile(file)) {
        throw ChangeException.invalid(
            file + " is not a regular file, so the approval cannot be added");
      }
      Path real = file.toRealPath();
      Path next = real.resolveSibling(real.getFileName() + "." + UUID.randomUUID() + ".new");
      try {
        Files.copy(real, next, StandardCopyOption.COPY_ATTRIBUTES);
        Files.write(next, content, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
        DurableFiles.rename(next, real);
      } finally {
        Files.deleteIfExists(next);
      }
    } catch (IOException e) {
      throw new ChangeException("cannot write " + file + ": " + FailureText.describe(e), e);
    }
  }

  /**
   * Reads a change, and verifies its keys, addresses and approvals.
   *
   * @throws ChangeException if the file is unreadable or invalid
   */
  public static Change read(Path file) {
    return read(file, Ed25519.verifier());
  }

  /** Like {@link #read(Path)}, for a network with another signature scheme. */
  public static Change read(Path file, Verifier verifier) {
    return parse(file.toString(), textOf(file), verifier);
  }

  /**
   * Like {@link #read(Path)}, for the text that {@link #format(Change)} returns.
   *
   * @throws ChangeException if the text is invalid
   */
  public static Change parse(String text) {
    return parse(text, Ed25519.verifier());
  }

  /** Like {@link #parse(String)}, for a network with another signature scheme. */
  public static Change parse(String text, Verifier verifier) {
    return parse("the text", text, verifier);
  }

  private static Change parse(String source, String text, Verifier verifier) {
    return convert(
        source,
        text,
        "a change file, as from " + NodeAdviceNames.CHANGE_FILE,
        root -> change(new JsonFileFieldReader(root, "the change"), verifier));
  }

  /**
   * Reads and verifies a new member's entry.
   *
   * @throws ChangeException if the file is unreadable or invalid
   */
  public static Seat readEntry(Path file) {
    return readEntry(file, Ed25519.verifier());
  }

  /** Like {@link #readEntry(Path)}, for a network with another signature scheme. */
  public static Seat readEntry(Path file, Verifier verifier) {
    return parseEntry(file.toString(), textOf(file), verifier);
  }

  /**
   * Like {@link #readEntry(Path)}, for the text that {@link #format(Seat)} returns.
   *
   * @throws ChangeException if the text is invalid
   */
  public static Seat parseEntry(String text) {
    return parseEntry(text, Ed25519.verifier());
  }

  /** Like {@link #parseEntry(String)}, for a network with another signature scheme. */
  public static Seat parseEntry(String text, Verifier verifier) {
    return parseEntry("the text", text, verifier);
  }

  private static Seat parseEntry(String source, String text, Verifier verifier) {
    return convert(
        source,
        text,
        "an entry from " + NodeAdviceNames.MEMBER_ENTRY,
        root -> {
          Seat seat = seat(root, "the entry", verifier);
          seat.verify(verifier);
          return seat;
        });
  }

  private static String textOf(Path file) {
    try {
      return TextFileDecoder.read(file, MAX_LENGTH);
    } catch (IOException e) {
      throw new ChangeException("cannot read " + file + ": " + FailureText.describe(e), e);
    }
  }

  private static <T> T convert(
      String source, String content, String expected, Function<@Nullable Object, T> parser) {
    try {
      if (content.length() > MAX_LENGTH) {
        throw new IllegalArgumentException("it is longer than " + MAX_LENGTH + " characters");
      }
      String text = content.strip();
      if (!text.startsWith("{")) {
        // The parser would quote the text, which may be a private key or a password.
        throw new IllegalArgumentException(
            text.isEmpty() ? "it is empty" : "it does not begin with '{', as a JSON object must");
      }
      return parser.apply(Json.parseStrictly(text, MAX_VALUES));
    } catch (ChangeException e) {
      throw new ChangeException(e.code(), source + ": " + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw ChangeException.invalid("%s is not %s: %s".formatted(source, expected, e.getMessage()));
    }
  }

  private static Change change(JsonFileFieldReader root, Verifier verifier) {
    root.allowOnly(FIELDS);
    for (String field : new TreeSet<>(FIELDS)) {
      if (!root.has(field) && !OPTIONAL_FIELDS.contains(field)) {
        throw new IllegalArgumentException("'" + field + "' is missing");
      }
    }
    Roster current = roster(root, "current", verifier);
    if (current.hasAddresses()) {
      throw new IllegalArgumentException("'current' must have only keys and stakes");
    }
    Change change =
        new Change(
            new SigningDomain(
                (int) root.number("protocolVersion", 1, 1, Integer.MAX_VALUE),
                root.number("chainId", 0, 0, Long.MAX_VALUE),
                Hash.of(hex(root, "genesis", Hash.LENGTH).toByteArray())),
            new Epoch(root.number("epoch", 1, 1, View.MAX_VALUE)),
            current.committee(),
            root.number("number", 1, 1, View.MAX_VALUE),
            expiry(root.text("expires")),
            roster(root, "members", verifier));
    if (root.has("limits")) {
      change = change.raisingTo(limits(new JsonFileFieldReader(root.get("limits"), "'limits'")));
    }
    change.next().seats().forEach(seat -> seat.verify(verifier));
    List<ChangeApproval> approvals = new ArrayList<>();
    for (Object item : list(root, "approvals")) {
      JsonFileFieldReader approval = new JsonFileFieldReader(item, "an approval");
      approval.allowOnly(Set.of("key", "signature"));
      approvals.add(
          new ChangeApproval(
              change.indexOf(parseKey(approval.text("key"), verifier)), signature(approval)));
    }
    Change approved = change.with(approvals);
    approved.verifyApprovals(verifier);
    return approved;
  }

  private static BlockLimits limits(JsonFileFieldReader limits) {
    limits.allowOnly(Set.of("maxBlockBytes", "maxTransactions"));
    if (!limits.has("maxBlockBytes") || !limits.has("maxTransactions")) {
      throw new IllegalArgumentException("'limits' needs 'maxBlockBytes' and 'maxTransactions'");
    }
    return new BlockLimits(
        (int) limits.number("maxBlockBytes", 1, 1, Integer.MAX_VALUE),
        (int) limits.number("maxTransactions", 1, 1, Integer.MAX_VALUE));
  }

  private static Signature signature(JsonFileFieldReader approval) {
    String text = approval.text("signature");
    // An Ed25519 signature of another length is a copying mistake, which the message should name.
    return new Signature(
        Ed25519.verifier().isValidKey(PublicKey.parse(approval.text("key")))
            ? hex(approval, "signature", ChangeApproval.SIGNATURE_BYTES)
            : Bytes.ofHex(text));
  }

  private static Instant expiry(String text) {
    try {
      long millis = OffsetDateTime.parse(text.replace(' ', 'T'), TIME).toInstant().toEpochMilli();
      if (millis >= 0 && millis <= View.MAX_VALUE) {
        return Instant.ofEpochMilli(millis);
      }
    } catch (DateTimeException | ArithmeticException _) {
      // The exception thrown below reports the invalid time.
    }
    throw new IllegalArgumentException(
        "'expires' is '" + text + "', not a time with a zone such as 2030-01-31T12:00:00Z");
  }

  /**
   * Parses the entries in the {@code members} field of a JSON object, without verifying addresses.
   *
   * @throws IllegalArgumentException or {@link ChangeException} if they are not a committee
   */
  public static Roster parseMembers(String json) {
    return roster(
        new JsonFileFieldReader(Json.parseStrictly(json, MAX_VALUES), "the text"),
        "members",
        Ed25519.verifier());
  }

  private static Roster roster(JsonFileFieldReader parent, String field, Verifier verifier) {
    List<Seat> seats = new ArrayList<>();
    for (Object entry : list(parent, field)) {
      seats.add(seat(entry, "entry %d of '%s'".formatted(seats.size() + 1, field), verifier));
    }
    if (seats.isEmpty()) {
      throw ChangeException.invalid("'" + field + "' is empty, but a committee needs a member");
    }
    return new Roster(seats);
  }

  private static Seat seat(@Nullable Object item, String where, Verifier verifier) {
    JsonFileFieldReader entry = new JsonFileFieldReader(item, where);
    entry.allowOnly(Set.of("key", "stake", "ethereum"));
    try {
      Member member =
          new Member(
              parseKey(entry.text("key"), verifier), entry.number("stake", 1, 1, Long.MAX_VALUE));
      return entry.get("ethereum") == null || entry.text("ethereum").isEmpty()
          ? Seat.of(member)
          : Seat.decoded(member, hex(entry, "ethereum", MemberAddress.LENGTH));
    } catch (IllegalArgumentException | DecodeException e) {
      throw new IllegalArgumentException("in " + where + ", " + e.getMessage(), e);
    }
  }

  /**
   * Parses a public key that an operator has copied.
   *
   * @throws IllegalArgumentException with the likely mistake, if it is not a valid key
   */
  public static PublicKey parseKey(String text) {
    return parseKey(text, Ed25519.verifier());
  }

  private static PublicKey parseKey(String text, Verifier verifier) {
    try {
      PublicKey key = MemberKeyParser.parse(text, verifier);
      if (verifier.isValidKey(key)) {
        return key;
      }
    } catch (IllegalArgumentException _) {
      // The exception thrown below reports the invalid key.
    }
    throw new IllegalArgumentException(
        "key '%s' (%s digits): not a public key; %s"
            .formatted(
                text,
                text.length(),
                text.length() == 64
                    ? "a digit is wrong, so copy the key again"
                    : "expected the 64 hex digits that "
                        + NodeAdviceNames.MEMBER_ENTRY
                        + " prints"
                        + ". Keys of other schemes than Ed25519 need the Java API and their verifier"));
  }

  private static List<?> list(JsonFileFieldReader parent, String field) {
    if (parent.has(field) && !(parent.get(field) instanceof List)) {
      throw new IllegalArgumentException("'" + field + "' is not a list");
    }
    return parent.list(field);
  }

  private static Bytes hex(JsonFileFieldReader node, String field, int bytes) {
    String text = node.text(field);
    if (!text.matches("(0[xX])?\\p{XDigit}{" + 2 * bytes + "}")) {
      throw new IllegalArgumentException(
          "'%s' is '%s', not %d hex digits".formatted(field, text, 2 * bytes));
    }
    return Bytes.ofHex(text);
  }
}

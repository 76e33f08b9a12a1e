package io.hotshot4j.examples.sequencer.members;

import static io.hotshot4j.examples.sequencer.text.JsonFields.checkFields;
import static io.hotshot4j.examples.sequencer.text.JsonFields.key;
import static io.hotshot4j.examples.sequencer.text.JsonFields.number;
import static io.hotshot4j.examples.sequencer.text.JsonFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.text.StrictJson;
import io.hotshot4j.support.internal.ethereum.MemberAddress;
import io.hotshot4j.support.internal.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads and writes change files, and reads the entries that {@code keygen --member} prints. */
public final class ChangeFile {
  private static final int MAX_LENGTH = 16 << 20;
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
          "approvals");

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
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("genesis", change.domain().genesis().toString());
    root.put("chainId", change.domain().chainId());
    root.put("protocolVersion", change.domain().protocolVersion());
    root.put("epoch", change.epoch().value());
    root.put("number", change.number());
    root.put("expires", change.expires().toString());
    ArrayNode current = root.putArray("current");
    change.current().members().forEach(member -> add(current, member));
    ArrayNode members = root.putArray("members");
    for (Seat seat : change.next().seats()) {
      ObjectNode entry = add(members, seat.member());
      seat.address().ifPresent(found -> entry.put("ethereum", "0x" + found.encoded().toHex()));
    }
    ArrayNode approvals = root.putArray("approvals");
    for (Approval approval : change.approvals()) {
      approvals
          .addObject()
          .put("key", change.current().member(approval.member()).key().toString())
          .put("signature", approval.signature().encoded().toHex());
    }
    return root.toPrettyString() + "\n";
  }

  private static ObjectNode add(ArrayNode list, Member member) {
    return list.addObject().put("key", member.key().toString()).put("stake", member.stake());
  }

  /**
   * Reads a change, and verifies its keys, addresses and approvals.
   *
   * @throws ChangeException if the file is unreadable or invalid
   */
  public static Change read(Path file) {
    return read(file, "a change from 'sequencer members propose'", ChangeFile::change);
  }

  /**
   * Reads and verifies a new member's entry.
   *
   * @throws ChangeException if the file is unreadable or invalid
   */
  public static Seat readEntry(Path file) {
    return read(
        file,
        "an entry from 'keygen --member'",
        root -> {
          Seat seat = seat(root, "the entry");
          seat.verify();
          return seat;
        });
  }

  private static <T> T read(Path file, String expected, Function<JsonNode, T> parser) {
    try {
      String text = UserText.read(file, MAX_LENGTH).strip();
      if (!text.startsWith("{")) {
        // The parser would quote the text, which may be a private key or a password.
        throw new IllegalArgumentException(
            text.isEmpty() ? "it is empty" : "it does not begin with '{', as a JSON object must");
      }
      return parser.apply(StrictJson.tree(text.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new ProgramException("cannot read " + file + ": " + e, e);
    } catch (ChangeException e) {
      throw new ChangeException(e.code(), file + ": " + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw ChangeException.invalid("%s is not %s: %s".formatted(file, expected, e.getMessage()));
    }
  }

  private static Change change(JsonNode root) {
    checkFields(root, FIELDS, "the change");
    for (String field : new TreeSet<>(FIELDS)) {
      if (!root.has(field) && !field.equals("approvals")) {
        throw new IllegalArgumentException("'" + field + "' is missing");
      }
    }
    Roster current = roster(root, "current");
    if (current.hasAddresses()) {
      throw new IllegalArgumentException("'current' must have only keys and stakes");
    }
    Change change =
        new Change(
            new SigningDomain(
                (int) number(root, "protocolVersion", 1, 1, Integer.MAX_VALUE),
                number(root, "chainId", 0, 0, Long.MAX_VALUE),
                Hash.of(hex(root, "genesis", Hash.LENGTH).toByteArray())),
            new Epoch(number(root, "epoch", 1, 1, View.MAX_VALUE)),
            current.committee(),
            number(root, "number", 1, 1, View.MAX_VALUE),
            expiry(text(root, "expires")),
            roster(root, "members"),
            List.of());
    change.next().seats().forEach(Seat::verify);
    List<Approval> approvals = new ArrayList<>();
    for (JsonNode approval : list(root, "approvals")) {
      checkFields(approval, Set.of("key", "signature"), "an approval");
      approvals.add(
          new Approval(
              change.indexOf(key(text(approval, "key"))),
              new Signature(hex(approval, "signature", Approval.SIGNATURE_BYTES))));
    }
    Change approved = change.with(approvals);
    approved.verifyApprovals();
    return approved;
  }

  private static Instant expiry(String text) {
    try {
      long millis = OffsetDateTime.parse(text.replace(' ', 'T'), TIME).toInstant().toEpochMilli();
      if (millis >= 0 && millis <= View.MAX_VALUE) {
        return Instant.ofEpochMilli(millis);
      }
    } catch (DateTimeException | ArithmeticException e) {
      // Said below.
    }
    throw new IllegalArgumentException(
        "'expires' is '" + text + "', not a time with a zone such as 2030-01-31T12:00:00Z");
  }

  /**
   * Reads a list of entries without verifying their addresses.
   *
   * @throws IllegalArgumentException or {@link ChangeException} if they are not a committee
   */
  public static Roster roster(JsonNode parent, String field) {
    List<Seat> seats = new ArrayList<>();
    for (JsonNode entry : list(parent, field)) {
      seats.add(seat(entry, "entry %d of '%s'".formatted(seats.size() + 1, field)));
    }
    if (seats.isEmpty()) {
      throw ChangeException.invalid("'" + field + "' is empty, but a committee needs a member");
    }
    return new Roster(seats);
  }

  private static Seat seat(JsonNode entry, String where) {
    checkFields(entry, Set.of("key", "stake", "ethereum"), where);
    try {
      boolean hasAddress = entry.hasNonNull("ethereum") && !text(entry, "ethereum").isEmpty();
      return new Seat(
          new Member(key(text(entry, "key")), number(entry, "stake", 1, 1, Long.MAX_VALUE)),
          hasAddress
              ? Optional.of(MemberAddress.decode(hex(entry, "ethereum", MemberAddress.LENGTH)))
              : Optional.empty());
    } catch (IllegalArgumentException | DecodeException e) {
      throw new IllegalArgumentException("in " + where + ", " + e.getMessage(), e);
    }
  }

  private static JsonNode list(JsonNode parent, String field) {
    JsonNode list = parent.path(field);
    if (!list.isArray() && !list.isMissingNode()) {
      throw new IllegalArgumentException("'" + field + "' is not a list");
    }
    return list;
  }

  private static Bytes hex(JsonNode node, String field, int bytes) {
    String text = text(node, field);
    if (!text.matches("(0[xX])?\\p{XDigit}{" + 2 * bytes + "}")) {
      throw new IllegalArgumentException(
          "'%s' is '%s', not %d hex digits".formatted(field, text, 2 * bytes));
    }
    return Bytes.ofHex(text);
  }
}

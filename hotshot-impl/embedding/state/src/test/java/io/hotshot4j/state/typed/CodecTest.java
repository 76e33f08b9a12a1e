package io.hotshot4j.state.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CodecTest {
  private static final Codec<Call> CALLS = Codec.of(Call.class);
  private static final String TO = "0x" + "ab".repeat(20);
  private static final String PAY = json("{'Pay':{'to':'" + TO + "','gwei':'5','memo':'hi'}}");
  private static final String MIX =
      json("{'Mix':{'on':true,'side':'BUY','data':'0x0f','rows':[[],['-7','3']]}}");

  private enum Side {
    SELL,
    @Since(3)
    HOLD,
    BUY
  }

  private sealed interface Call {}

  private record Pay(Account to, @Positive long gwei, String memo) implements Call {}

  private record Mix(boolean on, Side side, Bytes data, List<List<Integer>> rows) implements Call {}

  @Since(2)
  private record Stop() implements Call {}

  private sealed interface Documented {}

  private record Withdraw(@Positive long fee, Account to, @Positive long gwei)
      implements Documented {}

  @Test
  void eachTypeHasItsSpecifiedEncoding() {
    encodes(new Pay(Account.parse(TO), 5, "hi"), PAY);
    encodes(
        new Pay(Account.parse("CD".repeat(32)), Long.MAX_VALUE, "hi"),
        PAY.replace(TO, "0x" + "cd".repeat(32)).replace("5", "9223372036854775807"));
    encodes(new Mix(true, Side.BUY, Bytes.ofHex("0f"), List.of(List.of(), List.of(-7, 3))), MIX);
    encodes(
        new Mix(false, Side.SELL, Bytes.EMPTY, List.of()),
        json("{'Mix':{'on':false,'side':'SELL','data':'0x','rows':[]}}"));
    encodes(new Stop(), json("{'Stop':{}}"));
    encodes(
        new Pay(Account.parse(TO), 5, " ~/\"\\\né" + Character.toString(0x1f600)),
        PAY.replace("hi", " ~/\\u0022\\u005c\\u000a\\u00e9\\ud83d\\ude00"));
  }

  @Test
  void unknownRepeatedMissingAndMovedFieldsAreRefused() {
    refuses(
        PAY,
        ",'memo':'hi'",
        "",
        ",'memo':'hi','memo':'hi'",
        ",'memo':'hi','x':'1'",
        ",'Memo':'hi'",
        ",'memo':null",
        ", 'memo':'hi'",
        ",'\\u006demo':'hi'");
    refuses(PAY, "'gwei':'5','memo':'hi'", "'memo':'hi','gwei':'5'");
    refuses(PAY, "}}", "}}\n", "}}}", "},'Stop':{}}", ",}}");
    refuses(PAY, "Pay", "pay", "", "Stop");
    for (int length = 0; length < MIX.length(); length++) {
      refusal(MIX.substring(0, length));
    }
  }

  @Test
  void overflowsAndOtherSpellingsAreRefused() {
    refuses(
        PAY,
        "'5'",
        "5",
        "''",
        "'05'",
        "'+5'",
        "'5.0'",
        "'5e0'",
        "' 5'",
        "'٥'",
        "'0'",
        "'-5'",
        "'9223372036854775808'",
        "'18446744073709551621'");
    refuses(MIX, "'3'", "'-0'", "'2147483648'", "'-2147483649'", "'3',", "");
    refuses(PAY, TO, TO.substring(2), TO.replace('a', 'A'), TO.replace('x', 'X'), TO + "ab");
    refuses(MIX, "0x0f", "0xf", "0x0F", "0x0g", "");
    refuses(MIX, "true", "'true'", "1", "True", "");
    refuses(MIX, "BUY", "buy", "2");
    refuses(
        PAY,
        "hi",
        "\\u0068i",
        "\\u00E9",
        "\\n",
        "\\'",
        "\\\\",
        "\\u00e",
        "\\ud83d",
        "\\ude00\\ud83d");
    refuses(MIX, "[]", "[".repeat(100_000) + "]".repeat(100_000));
  }

  @Test
  void charactersThatCouldMisleadAreRefused() {
    for (int c : new int[] {0, '\n', 0x1b, 0x7f, 0xa0, 0x430, 0x200b, 0x202e, 0xfffd, 0xe0041}) {
      refuses(PAY, "hi", Character.toString(c));
    }
  }

  @Test
  void anErrorSaysWhatIsAllowedAndWhere() {
    assertEquals(
        "expected one of [Mix, Pay, Stop], in quotes, at byte 1", refusal(json("{'<b>':{}}")));
    assertEquals(
        "expected a plain decimal number from 1 to 9223372036854775807, in quotes, at byte 65",
        refusal(PAY.replace("5", "05")));
  }

  @Test
  void aConstructorMayRefuseButNotAddASpellingOrHideAnError() {
    record Name(String text) {
      Name {
        if (text.isEmpty()) {
          throw new IllegalStateException("no name");
        }
        if (text.equals("deep")) {
          throw new StackOverflowError();
        }
        text = text.strip();
      }
    }
    Function<String, Name> decode =
        text -> Codec.of(Name.class).decode(Bytes.ofUtf8(json("{'text':'" + text + "'}")));
    assertEquals(new Name("a"), decode.apply("a"));
    assertEquals(
        "no name",
        assertThrows(IllegalArgumentException.class, () -> decode.apply("")).getMessage());
    assertThrows(IllegalArgumentException.class, () -> decode.apply("a "));
    assertThrows(StackOverflowError.class, () -> decode.apply("deep"));
  }

  @Test
  void aValueThatCouldNotBeReadIsNotWritten() {
    for (Call call :
        List.of(
            new Pay(Account.parse(TO), 0, ""),
            new Pay(Account.parse(TO), 1, Character.toString(0xd83d)),
            new Mix(true, Side.BUY, Bytes.EMPTY, Collections.singletonList(null)))) {
      assertThrows(IllegalArgumentException.class, () -> CALLS.encode(call));
    }
  }

  @Test
  void unsupportedTypesAreNamed() {
    record Tree(List<Tree> children) {}
    record Real(double value) {}
    record Added(@Since(2) long value) {}
    record Signed(@Positive String value) {}
    for (Class<?> type :
        List.of(Tree.class, Real.class, Added.class, Signed.class, Runnable.class)) {
      var thrown = assertThrows(UnsupportedOperationException.class, () -> Codec.of(type));
      assertTrue(thrown.toString().contains(type.getSimpleName()), thrown::toString);
    }
  }

  @Test
  void theSchemaHasAllTypesAndVersions() {
    String expected =
        """
        {'type':'union','cases':[
          {'name':'Mix','since':1,'type':'record','fields':[
            {'name':'on','type':'boolean'},
            {'name':'side','type':'enum','cases':[
              {'name':'BUY','since':1},{'name':'HOLD','since':3},{'name':'SELL','since':1}]},
            {'name':'data','type':'bytes'},
            {'name':'rows','type':'list','item':{'type':'list','item':
              {'type':'integer','min':'-2147483648','max':'2147483647'}}}]},
          {'name':'Pay','since':1,'type':'record','fields':[
            {'name':'to','type':'account'},
            {'name':'gwei','type':'integer','min':'1','max':'9223372036854775807'},
            {'name':'memo','type':'string'}]},
          {'name':'Stop','since':2,'type':'record','fields':[]}]}
        """;
    assertEquals(json(expected).replaceAll("\\s", ""), CALLS.schema());
  }

  @Test
  void theExamplesOfTheSpecificationAreTrue() throws IOException {
    record Id(Side side, int price, long rank) {}
    String page = Files.readString(Path.of("../../../doc/spec/typed.md")).replaceAll("\\s", "");
    var codec = Codec.of(Documented.class);
    Account to = Account.parse("70997970c51812dc3a010c7d01b50e0d17dc79c8");
    for (String example :
        List.of(
            codec.schema(),
            codec.encode(new Withdraw(1, to, 500)).utf8(),
            row(Table.of("orders", Id.class, Long.class), new Id(Side.BUY, 500, -2)),
            row(Counters.of("names", String.class), "5%/é"))) {
      assertTrue(page.contains(example), example);
    }
  }

  private static <K> String row(Table<K, ?> table, K key) {
    return "`" + table.keys().encode(key).utf8() + "`|`" + table.storeKey(key).utf8() + "`";
  }

  private static void encodes(Call call, String json) {
    assertEquals(json, CALLS.encode(call).utf8());
    assertEquals(call, CALLS.decode(Bytes.ofUtf8(json)));
  }

  private static void refuses(String valid, String part, String... replacements) {
    for (String each : replacements) {
      String reason = refusal(valid.replace(json(part), json(each)));
      assertTrue(reason.matches("expected .* at byte \\d+"), reason);
    }
  }

  private static String refusal(String json) {
    return ""
        + assertThrows(IllegalArgumentException.class, () -> CALLS.decode(Bytes.ofUtf8(json)), json)
            .getMessage();
  }

  private static String json(String singleQuoted) {
    return singleQuoted.replace('\'', '"');
  }

  private record Grant(@Positive BigInteger amount, Optional<Instant> until) {}

  @Test
  void largeNumbersTimesAndOptionalsHaveOneEncoding() {
    Codec<Grant> codec = Codec.of(Grant.class);
    BigInteger limit = BigInteger.TWO.pow(256);
    String form = json("{'amount':'%s','until':%s}");
    String time = json("'1970-01-01T00:00:00.000Z'");
    assertEquals(
        new Grant(limit.subtract(BigInteger.ONE), Optional.empty()),
        codec.decode(Bytes.ofUtf8(form.formatted(limit.subtract(BigInteger.ONE), "null"))));
    assertEquals(
        new Grant(BigInteger.ONE, Optional.of(Instant.EPOCH)),
        codec.decode(Bytes.ofUtf8(form.formatted(1, time))));

    Stream.concat(
            Stream.of(limit, 0, -1, "+1", "01", "1e3", "", "9".repeat(1 << 20))
                .map(it -> form.formatted(it, time)),
            Stream.of(
                    "",
                    time.replace(".000", ""),
                    time.replace("Z", "001Z"),
                    time.replace("Z", "+00:00"),
                    time.replace("T00", "T24"),
                    time.replace("00:00:00", "23:59:60"),
                    time.replace("1970", "+11970"),
                    time.replace("1970", "-1970"),
                    time.replace("01-01", "02-30"))
                .map(it -> form.formatted(1, it)))
        .forEach(text ->
            assertThrows(IllegalArgumentException.class, () -> codec.decode(Bytes.ofUtf8(text))));
    Codec<Instant> times = Codec.of(Instant.class);
    assertEquals(Instant.ofEpochMilli(-1), times.decode(times.encode(Instant.EPOCH.minusNanos(1))));
    assertThrows(IllegalArgumentException.class, () -> times.encode(Instant.MAX));
  }

  private record Invoice(UUID id, LocalDate due, Map<String, BigDecimal> lines) {}

  @Test
  void decimalsDatesUuidsAndMapsHaveOneEncoding() {
    Codec<Invoice> codec = Codec.of(Invoice.class);
    String id = "f81d4fae-7dec-11d0-a765-00a0c91e6bf6";
    String valid =
        json("{'id':'" + id + "','due':'2030-01-31','lines':[['milk','100'],['tea','19.9']]}");
    Function<Map<String, BigDecimal>, Invoice> with =
        lines -> new Invoice(UUID.fromString(id), LocalDate.of(2030, 1, 31), lines);
    var written = Map.of("tea", new BigDecimal("19.90"), "milk", new BigDecimal("1e2"));
    assertEquals(valid, codec.encode(with.apply(written)).utf8());
    assertEquals(
        with.apply(Map.of("tea", new BigDecimal("19.9"), "milk", new BigDecimal("100"))),
        codec.decode(Bytes.ofUtf8(valid)));

    String digits = "9".repeat(79);
    Map.of(
            "19.9",
            List.of("19.90", "19.", ".9", "019", "+1", "-0", "1e9", "", "٥", digits, "0." + digits),
            "2030-01-31",
            List.of("2030-02-30", "2030-1-31", "+12030-01-31", "-2030-01-31", "2030-01-31T00"),
            id,
            List.of("1-1-1-1-1", id.replace('f', 'F'), id.replace("-", ""), id + "0"),
            "tea",
            List.of("milk", "coffee"))
        .forEach((part, others) -> {
          for (String other : others) {
            Bytes text = Bytes.ofUtf8(valid.replace(part, other));
            var thrown = assertThrows(IllegalArgumentException.class, () -> codec.decode(text));
            assertTrue(thrown.toString().contains(" at byte "), thrown::toString);
          }
        });
    assertThrows(
        IllegalArgumentException.class, () -> Codec.of(LocalDate.class).encode(LocalDate.MAX));
  }

  @Test
  void aDecimalIsBoundedBeforeItIsPrinted() {
    record Price(@Positive BigDecimal value) {}
    Codec<Price> codec = Codec.of(Price.class);
    for (String text : List.of("1e77", "1e-78", "9".repeat(78) + "." + "9".repeat(78))) {
      BigDecimal value = new BigDecimal(text);
      assertEquals(0, value.compareTo(codec.decode(codec.encode(new Price(value))).value()));
    }
    for (String text : List.of("1e78", "1e-79", "1e2147483647", "1e-2147483647", "0", "-1")) {
      Price price = new Price(new BigDecimal(text));
      assertThrows(IllegalArgumentException.class, () -> codec.encode(price), text);
    }
    assertThrows(
        IllegalArgumentException.class, () -> codec.decode(Bytes.ofUtf8(json("{'value':'0'}"))));
    assertEquals(
        json("'0'"), Codec.of(BigDecimal.class).encode(new BigDecimal("0e-999999999")).utf8());
    assertThrows(
        UnsupportedOperationException.class, () -> Table.of("t", BigDecimal.class, Long.class));
  }

  @Test
  void aDecodedMapIsImmutableAndInTheOrderOfItsKeys() {
    record Maps(Map<Long, Account> numbers, Map<String, Long> texts, Map<Account, Long> owners) {}
    Codec<Maps> codec = Codec.of(Maps.class);
    Account to = Account.parse(TO);
    Account owner = Account.parse("cd".repeat(20));
    Maps value =
        new Maps(
            Map.of(10L, to, -1L, to, 9L, to, -9L, to),
            Map.of("é", 1L, "a/", 2L, "a.", 3L, "a", 4L),
            Map.of(owner, 1L));
    Maps decoded = codec.decode(codec.encode(value));
    assertEquals(value, decoded);
    assertEquals(decoded, value);
    assertEquals(List.of(-9L, -1L, 9L, 10L), List.copyOf(decoded.numbers().keySet()));
    assertEquals(List.of("a", "a.", "a/", "é"), List.copyOf(decoded.texts().keySet()));
    assertEquals(List.of(to, owner), codec.accountsIn(decoded));
    assertThrows(UnsupportedOperationException.class, () -> decoded.texts().remove("a"));

    record Times(Map<Instant, Long> all) {}
    Times close = new Times(Map.of(Instant.EPOCH, 1L, Instant.EPOCH.plusNanos(1), 2L));
    assertThrows(IllegalArgumentException.class, () -> Codec.of(Times.class).encode(close));
    record Nested(Map<List<Long>, Long> all) {}
    assertThrows(UnsupportedOperationException.class, () -> Codec.of(Nested.class));
  }

  @Test
  void datesAndUuidsAreKeys() {
    record Id(LocalDate day, UUID id) {}
    Counters<Id> table = Counters.of("t", Id.class);
    Id id = new Id(LocalDate.of(30, 1, 2), new UUID(-1, 0));
    Bytes key = table.storeKey(id);
    assertEquals("t/0030-01-02/ffffffff-ffff-ffff-0000-000000000000", key.utf8());
    assertEquals(id, table.entry(Map.entry(key, table.values().encode(1L))).getKey());
  }

  @Test
  void largeKeysSortByValue() {
    Counters<BigInteger> table = Counters.of("t", BigInteger.class);
    List<BigInteger> numbers =
        Stream.of(0, 4, 63, 64, 100, 256)
            .map(bits -> BigInteger.TWO.pow(bits).subtract(BigInteger.ONE))
            .toList();

    assertEquals(
        numbers,
        numbers.stream()
            .map(table::storeKey)
            .sorted()
            .map(key -> table.entry(Map.entry(key, table.values().encode(1L))).getKey())
            .toList());
    assertEquals(
        "t/~" + "0".repeat(59) + "9223372036854775808",
        table.storeKey(BigInteger.TWO.pow(63)).utf8());
  }
}

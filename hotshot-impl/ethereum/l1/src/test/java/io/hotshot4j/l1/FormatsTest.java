package io.hotshot4j.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FormatsTest {
  private static final String BLOCK = "0000000000000009" + "ab".repeat(32) + "0000000000000070";
  private static final String POSITION = "1b".repeat(20) + BLOCK + "0000000000000005";
  private static final String MESSAGE =
      "07".repeat(20) + "ffffffffffffffff" + "0000000000000002" + "00000002" + "cafe";
  private static final String SIGNED = "00000003" + "ee".repeat(64);
  private static final String ENTRY = POSITION + "01" + MESSAGE + "00000001" + SIGNED;

  private static L1Entry decode(String hex) throws DecodeException {
    return L1Entry.decode(Bytes.ofHex(hex));
  }

  @Test
  void anEntryHasTheSpecifiedEncoding() throws DecodeException {
    L1Entry entry = decode(ENTRY);
    L1Block block = new L1Block(9, Hash.of(Bytes.ofHex("ab".repeat(32)).toByteArray()), 0x70);
    L1Message message = new L1Message(5, Samples.address(7), -1, 2, Bytes.ofHex("cafe"));
    assertEquals(new L1Batch(Samples.INBOX, block, 5, List.of(message)), entry.batch());
    assertEquals(Set.of(3), entry.signatures().keySet());
    assertEquals(new L1Position(Samples.INBOX, block, 6), entry.batch().position());
    assertEquals("686f7473686f744c" + ENTRY, entry.toTransaction().bytes().toHex());
    assertEquals(entry, L1Entry.of(entry.toTransaction()));
    CanonicalWriter signed = CanonicalWriter.tagged("hotshot4j/l1-batch", 0);
    Hash hash = signed.raw(Bytes.ofHex(POSITION + "01" + MESSAGE)).sha256();
    SigningDomain domain = Samples.GENESIS.domain();
    assertEquals(Statement.approval(domain, Epoch.FIRST, hash), entry.batch().statement(domain));
  }

  @Test
  void otherEncodingsAreRefused() {
    String unsigned = "00000000";
    String noData = "07".repeat(20) + "00".repeat(16);
    List<String> malformed =
        List.of(
            ENTRY + "00",
            POSITION + "00" + "00000002" + SIGNED + SIGNED,
            POSITION + "00" + "00000002" + SIGNED + "00000002" + "ee".repeat(64),
            POSITION + "11" + MESSAGE.repeat(17) + unsigned,
            POSITION + "01" + noData + "00000000" + unsigned,
            POSITION + "01" + noData + "00001001" + "00".repeat(4097) + unsigned,
            ENTRY.replace("0000000000000002", "8000000000000002"),
            ENTRY.replace("0000000000000005", "7fffffffffffffff"));
    malformed.forEach(hex -> assertThrows(DecodeException.class, () -> decode(hex), hex));
    assertThrows(DecodeException.class, () -> L1Entry.of(Transaction.ofUtf8("hot")));
  }

  @Test
  void whateverDecodesEncodesToTheSameBytes() {
    long seed = 53;
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    byte[] valid = Samples.entry(Samples.batch(9, 5, 3), 0, 2).encoded().toByteArray();
    int accepted = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] altered = valid.clone();
      altered[random.nextInt(altered.length)] = (byte) random.nextInt();
      Bytes input =
          Bytes.wrap(altered, 0, i % 9 == 0 ? random.nextInt(valid.length) : valid.length);
      try {
        assertEquals(input, L1Entry.decode(input).encoded());
        accepted++;
      } catch (DecodeException _) {
        assertFalse(input.equals(Bytes.wrap(valid)));
      }
    }
    assertTrue(accepted > 1_000 && accepted < 19_000, "accepted " + accepted);
  }

  @Test
  void theLargestEntryHasTheStatedSize() {
    Bytes data = Bytes.wrap(new byte[L1Message.MAX_DATA_BYTES]);
    List<L1Message> messages =
        LongStream.range(0, 16).mapToObj(i -> new L1Message(i, Samples.INBOX, 1, 0, data)).toList();
    L1Entry entry =
        Samples.entry(new L1Batch(Samples.INBOX, Samples.block(1), 0, messages), 0, 1, 2, 3);
    assertEquals(L1Entry.maxBytes(4), entry.toTransaction().bytes().length());
  }

  @Test
  void aHeaderStartsWithThePosition() throws DecodeException {
    Bytes part = Bytes.ofHex("03" + POSITION + "0102");
    L1Position position = L1Position.ofHeader(part).orElseThrow();
    assertEquals(5, position.next());
    assertEquals(part.slice(0, 77), position.headerPrefix());
    assertEquals(Bytes.ofHex("0102"), L1Position.afterPrefix(part));
    for (Bytes other : List.of(Bytes.EMPTY, Bytes.ofHex("01" + POSITION))) {
      assertEquals(Optional.empty(), L1Position.ofHeader(other));
      assertEquals(other, L1Position.afterPrefix(other));
    }
    assertThrows(DecodeException.class, () -> L1Position.ofHeader(part.slice(0, 76)));
  }
}

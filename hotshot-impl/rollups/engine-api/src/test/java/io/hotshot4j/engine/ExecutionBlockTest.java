package io.hotshot4j.engine;

import static io.hotshot4j.engine.Expect.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecutionBlockTest {
  private static final Fields FIELDS =
      new Fields(
          hash("11"),
          hash("22"),
          258,
          new Attributes(1_704_067_200, Bytes.ofHex("33".repeat(20)), hash("44"), hash("55")),
          hash("66"),
          hash("77"),
          Bytes.ofHex("88".repeat(256)),
          30_000_000,
          21_000,
          BigInteger.valueOf(7).setBit(255),
          131_072,
          5,
          Bytes.ofHex("cafe"));

  private static Hash hash(String octet) {
    return Hash.parse("0x" + octet.repeat(32));
  }

  @Test
  void thePayloadHasTheSpecifiedBytes() throws IOException, DecodeException {
    String golden =
        Files.readString(Path.of("src/test/resources/golden/execution-block.txt"))
            .replaceAll("#.*|\\s", "");
    var block =
        new ExecutionBlock(
            FIELDS, List.of(Bytes.ofHex("02c0"), Bytes.ofHex("c0")), List.of(Bytes.ofHex("00aa")));

    assertEquals(golden, block.toPayload().encoded().toHex());
    assertEquals(
        FIELDS, ExecutionBlock.of(Payload.decode(Bytes.ofHex(golden), 4)).orElseThrow().fields());
  }

  @Test
  void prevRandaoAndTheBeaconRootAreTheSpecifiedValues() {
    Attributes attributes =
        Attributes.of(1, Bytes.wrap(new byte[20]), new View(7), hash("11"), false);

    assertEquals(
        "0x983418289881a0c257aa0abf455004a7aa7ce69e58c6388aa4f086ab7d08c98a",
        attributes.prevRandao().toString());
    assertEquals(hash("11"), attributes.beaconRoot());
    assertFails(
        IllegalArgumentException.class,
        "20 bytes, not 0",
        () -> Attributes.of(1, Bytes.EMPTY, new View(7), Hash.ZERO, false));
  }

  @Test
  void anEmptyPayloadHasNoBlock() throws DecodeException {
    assertEquals(Optional.empty(), ExecutionBlock.of(Payload.EMPTY));
  }

  /** Each entry is a namespace and its content, in which F stands for the fields. */
  @ParameterizedTest
  @CsvSource({
    "2:F, does not start with",
    "1:F 1:F, has namespace 1",
    "1:F 4:c0, has namespace 4",
    "1:F 3:00aa 2:c0, namespace",
    "1:F00, byte",
    "1:F 2:03c5, the transaction is cut short",
    "1:F 3:00, must have data",
    "1:F 3:01aa 3:01bb, ascending types",
    "1:F 3:80aa 3:01bb, ascending types"
  })
  void aMalformedPayloadIsRefused(String entries, String message) {
    Payload payload =
        Payload.of(
            Stream.of(entries.replace("F", FIELDS.encoded().toHex()).split(" "))
                .map(each ->
                    ExecutionBlock.entry(each.charAt(0) - '0', Bytes.ofHex(each.substring(2))))
                .toList());

    assertFails(DecodeException.class, message, () -> ExecutionBlock.of(payload));
  }

  @Test
  void everyTruncationOfTheFirstEntryIsRefused() {
    Bytes entry = ExecutionBlock.entry(1, FIELDS.encoded()).bytes();
    for (int length = 0; length < entry.length(); length++) {
      Payload payload = Payload.of(List.of(Transaction.of(entry.slice(0, length))));
      assertThrows(DecodeException.class, () -> ExecutionBlock.of(payload));
    }
  }

  @Test
  void ethereumsHighestGasLimitIsAllowed() throws DecodeException {
    String highest = FIELDS.encoded().toHex().replace("0000000001c9c380", "7fffffffffffffff");

    assertEquals(Long.MAX_VALUE, Fields.decode(Bytes.ofHex(highest)).gasLimit());
  }

  @Test
  void negativeNumbersAreRefused() {
    Map.of(
            65,
            "block number",
            73,
            "timestamp",
            485,
            "gas limit",
            493,
            "gas used",
            533,
            "blob gas used",
            541,
            "excess blob gas",
            549,
            "extra data")
        .forEach((offset, name) -> {
          byte[] bytes = FIELDS.encoded().toByteArray();
          bytes[offset] = (byte) 0x80;
          assertFails(DecodeException.class, name, () -> Fields.decode(Bytes.wrap(bytes)));
        });
  }
}

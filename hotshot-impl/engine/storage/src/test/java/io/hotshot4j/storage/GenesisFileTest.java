package io.hotshot4j.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sequencer's test of the same name covers the messages for invalid fields. */
class GenesisFileTest {
  private static final Genesis GENESIS =
      Genesis.of(
              Committee.of(
                  List.of(
                      new Member(PublicKey.parse("ab"), 1),
                      new Member(PublicKey.parse(" 0xCD\n"), 2))))
          .withProtocolVersion(1);

  @TempDir private Path directory;

  @Test
  void refusesMoreValuesThanAnyGenesisHas() {
    String text = "{\"members\": [" + "{},".repeat(100_000) + "{}]}";
    var failure = assertThrows(IllegalArgumentException.class, () -> GenesisFile.parse(text));
    assertTrue(String.valueOf(failure.getMessage()).contains("Too large"), failure::toString);
  }

  @Test
  void writesAllFields() {
    assertEquals(
        """
        {
          "chainId" : 0,
          "protocolVersion" : 1,
          "members" : [ {
            "key" : "ab",
            "stake" : 1
          }, {
            "key" : "cd",
            "stake" : 2
          } ],
          "maxTransactions" : 10000,
          "maxBlockBytes" : 4194304,
          "application" : "",
          "stateRules" : 1,
          "machineVersion" : 1,
          "initialState" : "%s",
          "hash" : "%s"
        }
        """
            .formatted(Hash.ZERO, GENESIS.hash()),
        GenesisFile.format(GENESIS));
  }

  @Test
  void theHashCoversTheL1WhichIsStoredBeforeTheVersions() {
    var versions = new GenesisRulesAndMachineVersion(4, 2);
    Genesis plain = GENESIS.withApplication(Bytes.ofHex("abcd"));
    Genesis named = versions.applyTo(GenesisL1.naming(plain, 11_155_111));
    assertEquals(named, GenesisL1.naming(versions.applyTo(GenesisL1.naming(plain, 1)), 11_155_111));
    assertNotEquals(named.hash(), GenesisL1.naming(named, 1).hash());
    assertEquals(
        "abcd%s00%016x%s000000000400000002"
            .formatted(
                Bytes.ofUtf8("hotshot4j/l1-chain").toHex(),
                11_155_111,
                Bytes.ofUtf8("hotshot4j/state-rules").toHex()),
        named.application().toHex());
    assertEquals(OptionalLong.empty(), GenesisL1.chainId(versions.applyTo(plain)));

    String text = GenesisFile.format(named);
    assertTrue(text.contains("\"abcd\",\n  \"l1ChainId\" : 11155111,"), text);
    assertEquals(named, GenesisFile.parse(text));
    for (String other : List.of("1", "0", "-1", "\"1\"")) {
      assertThrows(
          IllegalArgumentException.class, () -> GenesisFile.parse(text.replace("11155111", other)));
    }
  }

  /** The hash is the one that release 8 computes for this file. */
  @Test
  void absentFieldsKeepTheirMeaning() {
    Genesis least =
        GenesisFile.parse("{\"members\": [{\"key\": \"ab\"}, {\"key\": \"cd\", \"stake\": 2}]}");
    assertEquals(GENESIS, least);
    assertEquals(
        "0x14e5596117d61cf464aa050909c0b869bf56d6388114f4cf1e52aeda3dc6d167",
        least.hash().toString());
  }

  /** Application data may end in versions that the fields cannot express, even twice. */
  @ParameterizedTest
  @CsvSource({"1, 1", "1, 2", "2, 0", "2, 1", "3, 0", "3, 5", "99, 1"})
  void anyVersionsInTheApplicationDataAreReadBack(int rules, int machineVersion) {
    Bytes versions =
        CanonicalWriter.tagged("hotshot4j/state-rules", 0).i32(rules).i32(machineVersion).toBytes();
    Bytes twice = new CanonicalWriter(0).raw(versions).raw(versions).toBytes();
    for (Bytes data : List.of(versions, twice)) {
      Genesis genesis = GENESIS.withApplication(data);
      assertEquals(genesis, GenesisFile.parse(GenesisFile.format(genesis)));
    }
  }

  @Test
  void replacesAFileAndLeavesNoOther() throws IOException {
    Path file = Files.writeString(directory.resolve("genesis.json"), "old");
    Genesis largest =
        GENESIS
            .withChainId(Long.MAX_VALUE)
            .withApplication(Bytes.wrap(new byte[Genesis.MAX_APPLICATION_BYTES]));
    GenesisFile.write(file, largest);
    assertEquals(largest, GenesisFile.read(file));
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(file), files.toList());
    }
  }

  @Test
  void namesAProtocolVersionThatTheHashCovers() {
    Genesis second = GENESIS.withProtocolVersion(2);
    String text = GenesisFile.format(second);
    String field = "\"protocolVersion\" : ";
    assertEquals(second, GenesisFile.parse(text));
    assertInvalid("have hash " + GENESIS.hash(), text.replace(field + 2, field + 1));
    assertInvalid("this release supports 1 to 4", text.replace(field + 2, field + 5));
    assertInvalid("'protocolVersion'", text.replace(field + 2, field + 0));
  }

  @Test
  void decodesEscapes() {
    assertEquals(
        GENESIS,
        GenesisFile.parse(GenesisFile.format(GENESIS).replace("\"ab\"", "\"\\t\\u0061b\\r\\n\"")));
  }

  @Test
  void rejectsEveryTruncation() {
    String text = GenesisFile.format(GENESIS).replace("\"ab", "\"\\u0061b").strip();
    for (int length = 0; length < text.length(); length++) {
      assertInvalid("is not JSON", text.substring(0, length));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "{'members':[{'key':'ab','ethereum':'0x12'}]} | only a node can read",
        "{'members':[{'key':'abc'}]} | member 0, a public key must be",
        "{'members':[{'key':'ab','key':'cd'}]} | column 30 is not JSON: Duplicate Object property",
        "{'members':[{'key':'ab'},]} | expected a valid value",
        "{'members':[{'key':'ab'}]} {} | expected the end",
        "{'members':[{'key':'ab','stake':010}]} | Leading zeroes not allowed",
        "{'members':[{'key':'ab','stake':1.000}]} | not a whole number",
        "{'members':[{'key':'ab','stake':null}]} | not a whole number",
        "{'members':[{'key':'ab','stake':18446744073709551617}]} | not a whole number",
        "{'members':[{'key':'ab','stake':9223372036854775807},{'key':'cd'}]} | stake",
        "[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[ | levels of nesting"
      })
  void neverGuesses(String text, String reason) {
    assertInvalid(reason, text.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource({
    "ISO-8859-1, 1, line 2 is not UTF-8",
    "UTF-16LE, 1, line 1 is not UTF-8",
    "UTF-8, 3000000, longer than 4194304 bytes"
  })
  void rejectsOtherEncodingsAndHugeFiles(Charset charset, int length, String reason)
      throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "{\n" + "é".repeat(length), charset);
    var failure = assertThrows(HotShotException.class, () -> GenesisFile.read(file));
    assertTrue(failure.toString().contains(reason), failure::toString);
  }

  private static void assertInvalid(String reason, String text) {
    var failure = assertThrows(IllegalArgumentException.class, () -> GenesisFile.parse(text));
    assertTrue(failure.toString().contains(reason), failure::toString);
  }
}

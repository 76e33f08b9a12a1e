package io.hotshot4j.engine.internal.relay;

import static io.hotshot4j.engine.Expect.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class RawTransactionsTest {
  /** Returns a transaction that a wallet library has signed, and checks our hash of it. */
  private static Bytes signed(String name) throws IOException {
    String[] row =
        Files.readAllLines(Path.of("src/test/resources/signed-transactions.txt")).stream()
            .filter(line -> line.startsWith(name + " "))
            .findAny()
            .orElseThrow()
            .split(" ");
    Bytes raw = Bytes.ofHex(row[2]);
    assertEquals(Hash.parse(row[1]), RawTransactions.hash(raw));
    return raw;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"unprotected", "legacy", "access-list", "dynamic-fee", "creation", "set-code"})
  void whatAWalletSignsIsCanonical(String name) throws IOException, DecodeException {
    RawTransactions.requireCanonical(signed(name));
  }

  /** Each differs in one place from {@code 01cb01010101800180c0010101}, which is canonical. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "01cd820001010101800180c0010101", // A leading zero in the chain id.
        "01cb01010101800080c0010101", // In the value.
        "01cd01010101800180c00101820001", // In s.
        "01cb01010101010180c0010101", // A short recipient.
        "01cb010101018001c0c0010101", // A list as data.
        "01cb0101010180018080010101", // A string as the access list.
        "01cc01010101800180c001010101", // Another field.
        "01cb01010101800180c001010100", // A trailing byte.
        "01f80b01010101800180c0010101" // The long form of a length.
      })
  void otherEncodingsAreNotCanonical(String hex) throws DecodeException {
    RawTransactions.requireCanonical(Bytes.ofHex("01cb01010101800180c0010101"));
    assertThrows(DecodeException.class, () -> RawTransactions.requireCanonical(Bytes.ofHex(hex)));
  }

  private static Bytes encode(Bytes raw, Consumer<ObjectNode> edit) throws JsonException {
    ObjectNode listed = Transactions.toJson(raw);
    edit.accept(listed);
    return RawTransactions.encode(Json.parse("it", listed.toString().getBytes(UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"unprotected", "legacy", "access-list", "dynamic-fee", "creation", "set-code"})
  void aListedTransactionIsEncodedAsTheWalletSignedIt(String name)
      throws IOException, DecodeException {
    Bytes raw = signed(name);

    assertEquals(raw, encode(raw, _ -> {}));
    assertEquals(raw, encode(raw, json -> json.remove("yParity")));
    assertEquals(List.of(), RawTransactions.blobHashes(raw));
    assertFails(
        RpcException.class,
        "do not match its hash",
        () -> encode(raw, json -> json.put("value", "0x9")));
  }

  @Test
  void optionalAndRedundantFieldsMayDiffer() throws IOException {
    Bytes legacy = signed("legacy");
    Bytes typed = signed("dynamic-fee");

    assertEquals(legacy, encode(legacy, json -> json.put("yParity", "0x1").remove("type")));
    assertEquals(
        typed,
        encode(typed, json -> json.put("v", "0x1b").put("nonce", "0x00").remove("accessList")));
  }

  @Test
  void blobAndUnknownTypesAreNotRelayed() throws IOException {
    Bytes raw = signed("blobs");

    assertFails(RpcException.class, "type 3 are not relayed", () -> encode(raw, _ -> {}));
    assertFails(
        RpcException.class,
        "type 5 are not relayed",
        () -> encode(raw, json -> json.put("type", "0x5")));
  }

  @Test
  void blobHashesAreReadInOrder() throws IOException, DecodeException {
    assertEquals(
        List.of(Hash.parse("0x01" + "aa".repeat(31)), Hash.parse("0x01" + "bb".repeat(31))),
        RawTransactions.blobHashes(signed("blobs")));
  }

  @Test
  void aMalformedBlobTransactionIsRefused() throws IOException {
    Bytes raw = signed("blobs");
    List<Bytes> malformed = new ArrayList<>();
    IntStream.range(1, raw.length()).forEach(length -> malformed.add(raw.slice(0, length)));
    malformed.add(Bytes.ofHex("03" + "ff".repeat(9)));
    malformed.add(Bytes.ofHex("03fb7fffffff"));
    malformed.add(Bytes.ofHex("03cc" + "80".repeat(10) + "c101"));
    malformed.add(Bytes.ofHex("03ed" + "80".repeat(10) + "e2a1" + "01".repeat(33)));

    malformed.forEach(
        each -> assertThrows(DecodeException.class, () -> RawTransactions.blobHashes(each)));
  }

  /** A stands for an address and K for a storage key, each without its length. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "f81694Ac0", // The long form of an entry's length.
        "d7b814Ac0", // Of the address's.
        "d794Af800", // Of the keys'.
        "f83894Ae2b820K", // Of a key's.
        "d794Ac101", // A short key.
        "c201c0", // A short address.
        "d794Ac080", // A further field.
        "80" // A string as an entry.
      })
  void theInsideOfAnAccessListMustBeCanonical(String entry) throws DecodeException {
    RawTransactions.requireCanonical(withAccessList("f794Ae1a0K"));
    assertThrows(
        DecodeException.class, () -> RawTransactions.requireCanonical(withAccessList(entry)));
  }

  private static Bytes withAccessList(String entry) {
    String list = list(entry.replace("A", "aa".repeat(20)).replace("K", "bb".repeat(32)));
    return Bytes.ofHex("01" + list("01010101800180" + list + "010101"));
  }

  private static String list(String hex) {
    int length = hex.length() / 2;
    return (length < 56 ? "%02x".formatted(0xc0 + length) : "f8%02x".formatted(length)) + hex;
  }
}

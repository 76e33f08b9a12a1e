package io.hotshot4j.settlement.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.FakeL1Provider;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Members read the same valid seats, whatever callers have registered. */
class StakeTableContractTest {
  private static final Hash GENESIS = Hash.parse("0x" + "77".repeat(32));
  private static final EthereumAddress OTHER = EthereumAddress.parse(FakeL1.SENDER);
  private static final Duration DAY = Duration.ofDays(1);

  private final FakeL1 l1 = new FakeL1();
  private final FakeL1Provider provider = l1.provider();
  private final Http http = new Http("test", JsonRpc.MAX_RESPONSE_BYTES);
  private final EthereumAddress address =
      BridgeCreation.addressOf(StakeTableContract.creation(OTHER, DAY, 5, 20, OTHER, DAY));
  private final StakeTableContract table =
      new StakeTableContract(new JsonRpc(http, provider.url(), Duration.ofSeconds(30)), address);

  StakeTableContractTest() throws IOException {
    deploy(OTHER);
  }

  private void deploy(EthereumAddress admitter) {
    AbiWriter terms = new AbiWriter().word(GENESIS).address(OTHER).number(DAY.toSeconds());
    terms.number(5).number(20).address(admitter).number(DAY.toSeconds());
    l1.deployTable(address.toString(), terms.toBytes().toHex());
  }

  @AfterEach
  void stop() {
    http.close();
    l1.close();
  }

  @Test
  void theAddressProvesTheTerms() throws IOException {
    assertEquals(
        new StakeTableContract.Terms(GENESIS, OTHER, DAY, 5, 20, OTHER, DAY, true),
        table.genuineTerms());
    deploy(EthereumAddress.ZERO);
    assertTrue(table.terms().isOpen());
    assertFalse(table.terms().isGenuine());
    assertThrows(IOException.class, table::genuineTerms);
  }

  @Test
  void readsTheLatestSealUpToABlockThatTheProviderHas() throws IOException {
    long first = l1.seal(List.of(seat(1, 1, 10, "")));
    long second = l1.seal(List.of(seat(1, 1, 11, "")));
    assertEquals(Optional.empty(), sealed(first - 1));
    assertEquals(List.of(11L), stakes(second));
    assertEquals(List.of(10L), stakes(first));
    assertEquals(1, sealed(first).orElseThrow().number());
    provider.lag(1);
    assertThrows(IOException.class, () -> sealed(second));
  }

  @Test
  void nobodyDisplacesAKeyByNamingItFirst() throws IOException {
    Registration own = signed(GENESIS, 1, 1, 10, "");
    Registration thief = signed(GENESIS, 1, 2, 99, "");
    // The thief can make the proof for its own address, and copy the key's public signature.
    Registration copied =
        new Registration(
            thief.member(),
            99,
            OTHER,
            own.key(),
            thief.digest(),
            own.signature(),
            thief.proof(),
            Bytes.EMPTY);
    assertEquals(List.of(10L), stakes(l1.seal(List.of(bytes(copied), bytes(own)))));
  }

  @Test
  void ofValidSeatsWithOneKeyOrAddressTheFirstWins() throws IOException {
    List<byte[]> seats =
        List.of(seat(1, 1, 10, ""), seat(1, 2, 11, ""), seat(3, 1, 12, ""), seat(3, 2, 13, ""));
    assertEquals(List.of(10L, 13L), stakes(l1.seal(seats)));
  }

  @Test
  void aDamagedKeySignatureOrProofDropsOnlyItsSeat() throws IOException {
    byte[] other = seat(2, 2, 11, "");
    // The address, the key, the digest, the key's signature, and the proof with its last byte.
    for (int offset : new int[] {0, 48, 80, 112, 176, 240}) {
      byte[] damaged = seat(1, 1, 10, "");
      damaged[offset] ^= 0x40;
      assertEquals(List.of(11L), stakes(l1.seal(List.of(damaged, other))), "at " + offset);
    }
    byte[] zeros = seat(1, 1, 10, "");
    Arrays.fill(zeros, 48, zeros.length, (byte) 0);
    byte[] foreign = bytes(signed(Hash.ZERO, 1, 1, 10, ""));
    assertEquals(List.of(11L), stakes(l1.seal(List.of(zeros, foreign, other))));
  }

  @Test
  void aSeatWithABadUrlHasNone() throws IOException {
    String good = "https://node.example:50000/api";
    assertEquals(good, urlOf(good));
    for (String bad :
        List.of(
            "file:///etc",
            "http://u:p@node.example",
            "http://node.example/?key",
            "http://node.example/\n",
            "http://node.example/\u00e4",
            "http://node.example:65536",
            "http://node.example:0",
            "http:///path",
            "http://[::1.2.3.99999999999]",
            "http://[")) {
      assertEquals("", urlOf(bad), bad);
    }
  }

  @Test
  void anAnswerThatNoTableGivesIsAnError() {
    byte[] seat = seat(1, 1, 10, "");
    for (List<byte[]> seats :
        List.of(
            Collections.nCopies(101, seat),
            List.of(Arrays.copyOf(seat, seat.length - 1)),
            List.of(Arrays.copyOf(seat, seat.length + 129)),
            List.of(seat(1, 1, 0, "")),
            List.of(seat(1, 1, Registration.MAX_STAKE + 1, "")))) {
      long block = l1.seal(seats);
      assertThrows(IOException.class, () -> sealed(block));
    }
    provider.behave(FakeL1Provider.Behavior.MALFORMED);
    assertThrows(IOException.class, () -> sealed(0));
    provider.behave(FakeL1Provider.Behavior.REFUSING);
    IOException refusal = assertThrows(IOException.class, table::genuineTerms);
    assertFalse(refusal.toString().contains(FakeL1Provider.SECRET));
  }

  private String urlOf(String registered) throws IOException {
    long block = l1.seal(List.of(seat(1, 1, 10, registered)));
    return sealed(block).orElseThrow().seats().getFirst().url();
  }

  private List<Long> stakes(long block) throws IOException {
    return sealed(block).orElseThrow().seats().stream()
        .map(it -> it.seat().member().stake())
        .toList();
  }

  private byte[] seat(int key, int member, long gwei, String url) {
    return bytes(signed(GENESIS, key, member, gwei, url));
  }

  private Registration signed(Hash genesis, int key, int member, long gwei, String url) {
    KeyPair source = Ed25519.insecureKeyPair(member);
    return Registration.sign(
        new Registration.Scope(genesis, 1, address, OTHER, 0),
        Ed25519.signer(Ed25519.insecureKeyPair(key)),
        source::deriveSecret,
        gwei,
        url);
  }

  private static byte[] bytes(Registration seat) {
    return seat.encoded().toByteArray();
  }

  private Optional<Seal> sealed(long block) throws IOException {
    return table.sealed(block, table.terms().genesis());
  }
}

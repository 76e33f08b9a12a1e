package io.hotshot4j.settlement.internal.signing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.web3j.crypto.StructuredDataEncoder;
import org.web3j.utils.Numeric;

/** What members sign for contracts, and who they are to them. */
class FinalizedStateTest {
  private static final List<KeyPair> MEMBERS =
      IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
  private static final Committee COMMITTEE = Committee.ofEqualStake(Ed25519.publicKeys(MEMBERS));
  private static final Hash GENESIS = Keccak.hash(Bytes.ofUtf8("genesis"));
  private static final FinalizedState STATE =
      new FinalizedState(
          1,
          77,
          Keccak.hash(Bytes.ofUtf8("leaf")),
          Keccak.hash(Bytes.ofUtf8("blocks")),
          1_700_000_000_123L,
          2,
          Keccak.hash(Bytes.ofUtf8("committee")));

  /** Wallets and contracts hash typed data in the same way. */
  @Test
  void hashIsThatOfTypedData() throws Exception {
    String fields =
        """
        {"types": {"EIP712Domain": [{"name": "name", "type": "string"},
           {"name": "version", "type": "string"}, {"name": "salt", "type": "bytes32"}],
         "FinalizedState": [{"name": "epoch", "type": "uint64"}, {"name": "height", "type": "uint64"},
           {"name": "leaf", "type": "bytes32"}, {"name": "blocks", "type": "bytes32"},
           {"name": "timestampMillis", "type": "uint64"}, {"name": "nextEpoch", "type": "uint64"},
           {"name": "nextCommittee", "type": "bytes32"}]},
         "primaryType": "FinalizedState",
         "domain": {"name": "HotShot", "version": "1", "salt": "%s"},
         "message": {"epoch": 1, "height": 77, "leaf": "%s", "blocks": "%s",
           "timestampMillis": 1700000000123, "nextEpoch": 2, "nextCommittee": "%s"}}
        """
            .formatted(GENESIS, STATE.leaf(), STATE.blocks(), STATE.nextCommittee());
    assertEquals(
        Numeric.toHexString(new StructuredDataEncoder(fields).hashStructuredData()),
        STATE.signingHash(GENESIS).toString());
  }

  @Test
  void certificateIsCompleteWithMoreThanTwoThirds() throws DecodeException {
    EthereumCommittee committee = committee();
    StateCertificate certificate = new StateCertificate(GENESIS, STATE, committee);
    assertFalse(certificate.add(signature(Ed25519.insecureKeyPair(9), GENESIS)), "a stranger's");
    assertFalse(certificate.add(signature(MEMBERS.get(0), Hash.ZERO)), "of another network");
    for (int i = 0; i < 2; i++) {
      assertTrue(certificate.add(signature(MEMBERS.get(i), GENESIS)));
      assertTrue(certificate.add(signature(MEMBERS.get(i), GENESIS)), "again");
    }
    assertFalse(certificate.isComplete());
    assertThrows(IllegalStateException.class, certificate::arguments);
    certificate.add(signature(MEMBERS.get(2), GENESIS));
    assertTrue(certificate.isComplete());
    int three = certificate.arguments().toBytes().length();
    certificate.add(signature(MEMBERS.get(3), GENESIS));
    assertEquals(three, certificate.arguments().toBytes().length(), "no more than are needed");
  }

  @Test
  void genesisNamesTheAddresses() throws DecodeException {
    Genesis genesis = Genesis.of(COMMITTEE);
    assertEquals(Optional.empty(), EthereumCommittee.of(genesis));
    Bytes application = EthereumCommittee.genesisOf(COMMITTEE, addresses());
    assertEquals(
        Optional.of(committee()), EthereumCommittee.of(genesis.withApplication(application)));
    assertEquals(
        Optional.of(committee()),
        EthereumCommittee.of(
            new GenesisRulesAndMachineVersion(2, 1).applyTo(genesis.withApplication(application))));
    DecodeException cut =
        assertThrows(
            DecodeException.class,
            () ->
                EthereumCommittee.of(
                    genesis.withApplication(application.slice(0, application.length() - 89))));
    assertEquals("there are 3 Ethereum addresses for 4 members", cut.getMessage());
  }

  /** An older release gives none. The others can still sign, if they are enough. */
  @Test
  void memberWithoutAddressCountsAndCannotSign() throws DecodeException {
    List<Optional<MemberAddress>> some = new ArrayList<>(addresses());
    some.set(1, Optional.empty());
    Genesis genesis =
        Genesis.of(COMMITTEE).withApplication(EthereumCommittee.genesisOf(COMMITTEE, some));
    EthereumCommittee committee = EthereumCommittee.of(genesis).orElseThrow();
    assertEquals(1, committee.stakeOf(EthereumAddress.ZERO));
    StateCertificate certificate = new StateCertificate(GENESIS, STATE, committee);
    assertFalse(certificate.add(signature(MEMBERS.get(1), GENESIS)));
    for (int i : new int[] {0, 2, 3}) {
      assertFalse(certificate.isComplete());
      assertTrue(certificate.add(signature(MEMBERS.get(i), GENESIS)));
    }
    assertTrue(certificate.isComplete());
    List<Optional<MemberAddress>> none = Collections.nCopies(4, Optional.empty());
    assertEquals(Bytes.EMPTY, EthereumCommittee.genesisOf(COMMITTEE, none));
  }

  @Test
  void nobodyClaimsTheAddressOfAnother() {
    MemberAddress stolen =
        MemberAddress.of(MEMBERS.get(0).publicKey(), MEMBERS.get(0)::deriveSecret);
    DecodeException refusal =
        assertThrows(
            DecodeException.class,
            () ->
                EthereumCommittee.genesisOf(
                    COMMITTEE,
                    List.of(
                        Optional.of(stolen),
                        Optional.of(stolen),
                        Optional.empty(),
                        Optional.empty())));
    assertTrue(String.valueOf(refusal.getMessage()).startsWith("member 1:"), refusal::getMessage);
  }

  @Test
  void memberAddressIsReadAgain() throws DecodeException {
    MemberAddress address =
        MemberAddress.of(MEMBERS.get(2).publicKey(), MEMBERS.get(2)::deriveSecret);
    assertEquals(address, MemberAddress.decode(address.encoded()));
    assertThrows(DecodeException.class, () -> MemberAddress.decode(Bytes.EMPTY));
  }

  private static EthereumCommittee committee() throws DecodeException {
    Genesis genesis =
        Genesis.of(COMMITTEE).withApplication(EthereumCommittee.genesisOf(COMMITTEE, addresses()));
    return EthereumCommittee.of(genesis).orElseThrow();
  }

  private static List<Optional<MemberAddress>> addresses() {
    return MEMBERS.stream()
        .map(pair -> MemberAddress.of(pair.publicKey(), pair::deriveSecret))
        .map(Optional::of)
        .toList();
  }

  private static EthereumSignature signature(KeyPair member, Hash genesis) {
    return EthereumKey.ofMember(member::deriveSecret).sign(STATE.signingHash(genesis));
  }
}

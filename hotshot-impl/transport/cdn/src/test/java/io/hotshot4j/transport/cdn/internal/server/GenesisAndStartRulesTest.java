package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.cdn.ApplicationGenesis;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import io.hotshot4j.transport.cdn.internal.protocol.LinkSettings;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The cases P-11 (a) to (e) and what follows from them. */
class GenesisAndStartRulesTest {
  private static final long CHAIN = 7;
  private static final HandshakeAndEpochVerifiers TRUST =
      HandshakeAndEpochVerifiers.of(Ed25519.verifier());

  private final GenesisAndStartRules bootstrap =
      founding(3, Availability.ALL, Optional.empty(), ApplicationGenesis.NONE);

  private static GenesisAndStartRules founding(
      int nodes,
      Availability availability,
      Optional<Genesis> fixed,
      ApplicationGenesis application) {
    return new GenesisAndStartRules(
        new ServerSettings(
            Optional.empty(),
            0,
            nodes,
            Duration.ZERO,
            Timing.defaults(),
            500,
            availability,
            fixed,
            application::of,
            new LinkSettings(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0, 0),
            _ -> new ConnectionLimiter.Limits(0, 0, 0, 0),
            1,
            TestServer.settings().access()),
        TRUST);
  }

  private static PublicKey key(int id) {
    return new PublicKey(Bytes.copyOf(new byte[] {(byte) id}));
  }

  private static Hash instance(int id) {
    return Sha256.hash(Bytes.copyOf(new byte[] {(byte) id}));
  }

  private static Genesis genesisOf(int... ids) {
    List<PublicKey> keys = new ArrayList<>();
    for (int id : ids) {
      keys.add(key(id));
    }
    return Genesis.of(Committee.ofEqualStake(keys)).withChainId(CHAIN);
  }

  private static ClientJoinRequest fresh(int id) {
    return new ClientJoinRequest(
        key(id), CHAIN, instance(id), false, Optional.empty(), Bytes.EMPTY, 0);
  }

  private static ClientJoinRequest restarted(int id, Genesis genesis) {
    return new ClientJoinRequest(
        key(id), genesis.chainId(), instance(id), true, Optional.of(genesis), Bytes.EMPTY, 0);
  }

  private static ClientJoinRequest configured(int id, Genesis genesis) {
    return new ClientJoinRequest(
        key(id), genesis.chainId(), instance(id), false, Optional.of(genesis), Bytes.EMPTY, 0);
  }

  private void join(ClientJoinRequest... all) {
    for (ClientJoinRequest one : all) {
      assertEquals(Optional.empty(), bootstrap.objection(one));
      assertEquals(Map.of(), bootstrap.join(one));
    }
  }

  private List<PublicKey> members() {
    return bootstrap.genesis().orElseThrow().committee().members().stream()
        .map(Member::key)
        .toList();
  }

  @Test
  void aFoundedNetworkKeepsPayloadsAvailableAsTheServerWasTold() {
    Availability two = Availability.committee(2);
    GenesisAndStartRules dispersed = founding(3, two, Optional.empty(), ApplicationGenesis.NONE);
    for (int id = 1; id <= 3; id++) {
      dispersed.join(fresh(id));
    }
    assertTrue(dispersed.start(true));
    Genesis founded = dispersed.genesis().orElseThrow();
    assertEquals(two, founded.availability());
    assertEquals(genesisOf(1, 2, 3).withMaxTransactions(500).withAvailability(two), founded);
  }

  private String objection(ClientJoinRequest one) {
    return bootstrap.objection(one).map(ConnectionRefusal::text).orElse("none");
  }

  @Test
  void firstKeysPresentWhenTheDelayEndsAreTheMembers() {
    join(fresh(5), fresh(1), fresh(9), fresh(2));
    assertFalse(bootstrap.start(false));
    assertTrue(bootstrap.start(true));
    assertEquals(List.of(key(5), key(1), key(9)), members());
    assertEquals(CHAIN, bootstrap.genesis().orElseThrow().chainId());
    assertEquals(500, bootstrap.genesis().orElseThrow().maxTransactions());
    assertTrue(bootstrap.isFounder(fresh(5)));
    assertFalse(bootstrap.isFounder(fresh(2)), "an observer is no founder");
    assertFalse(bootstrap.start(true), "there is one start");
  }

  @Test
  void aGenesisOfAnotherSizeIsNotAdoptedOnAClaimAboutItsLatestEpoch() {
    Optional<Genesis> small = Optional.of(genesisOf(1));
    ClientJoinRequest claimant =
        new ClientJoinRequest(key(1), CHAIN, instance(1), true, small, Bytes.EMPTY, 3);
    join(claimant);
    assertEquals(Optional.empty(), bootstrap.genesis());
    assertFalse(bootstrap.start(true));

    Genesis real = genesisOf(4, 5, 6);
    assertEquals(List.of(key(1)), List.copyOf(bootstrap.join(restarted(4, real)).keySet()));
    assertEquals(Optional.of(real), bootstrap.genesis());
  }

  @Test
  void tooFewAreWaitedForAfterTheDelay() {
    join(fresh(1), fresh(2));
    assertFalse(bootstrap.start(true));
    assertEquals(2, bootstrap.connected());
    join(fresh(3));
    assertTrue(bootstrap.start(true));
  }

  /** After a restart of everything it may be there first. */
  @Test
  void whoOnlyObservesFoundsNothingAndFollowsWhatItsMembersBring() {
    ClientJoinRequest observer =
        new ClientJoinRequest(key(9), CHAIN, instance(9), true, Optional.empty(), Bytes.EMPTY, 0);
    join(observer, fresh(1), fresh(2));
    assertFalse(bootstrap.start(true));
    assertEquals(2, bootstrap.connected());
    Genesis known = genesisOf(1, 2, 3);
    join(restarted(3, known));
    assertTrue(bootstrap.start(false));
    assertEquals(Optional.of(known), bootstrap.genesis());
  }

  @Test
  void leavingLosesThePlace() {
    join(fresh(1), fresh(2), fresh(3), fresh(4));
    bootstrap.leave(key(1));
    join(fresh(1));
    assertTrue(bootstrap.start(true));
    assertEquals(List.of(key(2), key(3), key(4)), members());
  }

  @Test
  void anotherProcessWithAFoundersKeyIsNoFounder() {
    join(fresh(1), fresh(2), fresh(3));
    assertTrue(bootstrap.start(true));
    bootstrap.leave(key(1));
    ClientJoinRequest wiped =
        new ClientJoinRequest(key(1), CHAIN, instance(77), false, Optional.empty(), Bytes.EMPTY, 0);
    join(wiped);
    assertFalse(bootstrap.isFounder(wiped));
    bootstrap.leave(key(1));
    join(fresh(1));
    assertTrue(bootstrap.isFounder(fresh(1)), "the same process lost its connection only");
  }

  @Test
  void firstKeyPresentDecidesTheChain() {
    join(fresh(1));
    ClientJoinRequest other =
        new ClientJoinRequest(key(2), 8, instance(2), false, Optional.empty(), Bytes.EMPTY, 0);
    assertEquals("this node has chain id 8, but the network's chain id is 7", objection(other));
    bootstrap.leave(key(1));
    assertEquals("none", objection(other));
  }

  @Test
  void knownGenesisDecidesTheChain() {
    join(fresh(1), fresh(2), fresh(3));
    bootstrap.start(true);
    ClientJoinRequest other =
        new ClientJoinRequest(key(4), 8, instance(4), false, Optional.empty(), Bytes.EMPTY, 0);
    assertTrue(objection(other).contains("chain id 8"));
  }

  @Test
  void membersGenesisIsAdoptedAndStartsAtOnceWithoutFounders() {
    Genesis known = genesisOf(1, 2, 3);
    join(restarted(2, known));
    assertTrue(bootstrap.start(false));
    assertEquals(known, bootstrap.genesis().orElseThrow());
    assertFalse(bootstrap.isFounder(restarted(2, known)));
    join(fresh(1));
    assertFalse(bootstrap.isFounder(fresh(1)), "a wiped member must not vote");
  }

  @Test
  void noSecondNetworkWhileSomebodyPresentsAGenesis() {
    Genesis known = genesisOf(11, 12, 13);
    join(fresh(1), fresh(2), restarted(4, known), fresh(3));
    assertFalse(bootstrap.start(true), "an observer's genesis is a sign of a network");
    join(restarted(12, known));
    assertTrue(bootstrap.start(true));
    assertEquals(known, bootstrap.genesis().orElseThrow());
  }

  @Test
  void foreignGenesisIsNotAdopted() {
    join(restarted(4, genesisOf(1, 2, 3)));
    assertEquals(Optional.empty(), bootstrap.genesis());
    bootstrap.leave(key(4));
    join(fresh(1), fresh(2), fresh(3));
    assertTrue(bootstrap.start(true));
  }

  @Test
  void sizeMismatchNamesBothNumbersAndTheRemedy() {
    String text = objection(restarted(1, genesisOf(1, 2, 3, 4)));
    assertTrue(text.contains("has 4 members"), text);
    assertTrue(text.contains("for 3 nodes"), text);
    assertTrue(text.contains("start the server for 4"), text);
  }

  @Test
  void competingGenesisIsRefused() {
    join(restarted(1, genesisOf(1, 2, 3)));
    String text = objection(restarted(4, genesisOf(4, 5, 6)));
    assertTrue(text.contains(genesisOf(1, 2, 3).hash().toString()), text);
    assertTrue(text.contains(genesisOf(4, 5, 6).hash().toString()), text);
    assertEquals("none", objection(fresh(9)), "a key that brings none observes");
  }

  @Test
  void adoptionSendsAwayWhoDoesNotFit() {
    ClientJoinRequest strangerToTheChain =
        new ClientJoinRequest(key(8), 8, instance(8), false, Optional.empty(), Bytes.EMPTY, 0);
    join(strangerToTheChain);
    ClientJoinRequest member = restarted(1, genesisOf(1, 2, 3));
    assertEquals("none", objection(member), "a proven genesis outweighs who came first");
    Map<PublicKey, ConnectionRefusal> evicted = bootstrap.join(member);
    assertEquals(Set.of(key(8)), evicted.keySet());
    evicted.values().forEach(refusal -> assertEquals(CloseReason.CHAIN_ID, refusal.reason()));
  }

  @Test
  void fixedGenesisIsFoundedWhenAllItsMembersAreThere() {
    Genesis fixed = genesisOf(1, 2, 3);
    GenesisAndStartRules production =
        founding(3, Availability.ALL, Optional.of(fixed), ApplicationGenesis.NONE);
    for (int id : List.of(1, 9, 2)) {
      assertEquals(Optional.empty(), production.objection(fresh(id)));
      production.join(fresh(id));
    }
    assertEquals(2, production.connected());
    assertFalse(production.start(true), "9 is an observer");
    production.join(configured(3, fixed));
    assertFalse(production.start(false));
    assertTrue(production.start(true));
    assertTrue(production.isFounder(fresh(1)));
    assertTrue(production.isFounder(configured(3, fixed)));
    assertFalse(production.isFounder(fresh(9)));
    assertTrue(production.objection(restarted(4, genesisOf(4, 5, 6))).isPresent());
  }

  @Test
  void fixedGenesisInWhichAMemberHasRunIsNotFoundedAgain() {
    Genesis fixed = genesisOf(1, 2, 3);
    GenesisAndStartRules production =
        founding(3, Availability.ALL, Optional.of(fixed), ApplicationGenesis.NONE);
    production.join(restarted(9, fixed));
    assertFalse(production.start(true), "an observer's word is not enough");
    production.join(fresh(1));
    production.join(restarted(2, fixed));
    assertTrue(production.start(false));
    assertFalse(production.isFounder(fresh(1)));
    assertFalse(production.isFounder(restarted(2, fixed)));
  }

  @Test
  void configuredGenesisIsAdoptedAndFoundedLikeAFixedOne() {
    Genesis file = genesisOf(1, 2, 3);
    join(configured(1, file), configured(3, file));
    assertFalse(bootstrap.start(true));
    join(configured(2, file));
    assertTrue(bootstrap.start(true));
    assertTrue(bootstrap.isFounder(configured(2, file)));
  }

  /** In the order of the members, and of observers nothing. */
  @Test
  void membersDataBecomesPartOfTheGenesis() {
    GenesisAndStartRules collecting =
        founding(
            2,
            Availability.ALL,
            Optional.empty(),
            (committee, data) ->
                Bytes.ofUtf8(
                    committee.size() + " bring " + data.stream().map(Bytes::utf8).toList()));
    ClientJoinRequest observer =
        new ClientJoinRequest(
            key(9), CHAIN, instance(9), true, Optional.empty(), Bytes.ofUtf8("nothing"), 0);
    collecting.join(observer);
    for (int id = 1; id <= 2; id++) {
      collecting.join(
          new ClientJoinRequest(
              key(id), CHAIN, instance(id), false, Optional.empty(), Bytes.ofUtf8("data" + id), 0));
    }
    assertTrue(collecting.start(true));
    assertEquals("2 bring [data1, data2]", collecting.genesis().orElseThrow().application().utf8());
  }
}

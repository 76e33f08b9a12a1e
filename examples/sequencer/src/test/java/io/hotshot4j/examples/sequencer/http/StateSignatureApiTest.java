package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.internal.signing.StateCertificate;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.settlement.types.FinalizedState;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Members sign for contracts what they have decided, and nothing else. */
class StateSignatureApiTest {
  private static final String ROUTE = "/v0/state-signature/block/";
  private static final String EPOCH = "/v0/state-signature/epoch/";

  @Test
  void membersMakeACertificate() throws Exception {
    Genesis genesis = ApiFixture.WITH_ADDRESSES;
    EthereumCommittee committee = EthereumCommittee.of(genesis).orElseThrow();
    try (ApiFixture api = new ApiFixture(genesis)) {
      api.decide(api.chain.next());
      DecidedBlock second = api.chain.next();
      api.decide(second);
      FinalizedState expected =
          new FinalizedState(
              1,
              2,
              second.block().commitment(),
              second.block().header().stateCommitment(),
              second.block().header().timestampMillis(),
              1,
              committee.hash());
      StateCertificate certificate = new StateCertificate(genesis.hash(), expected, committee);
      for (int member = 0; member < 3; member++) {
        assertFalse(certificate.isComplete());
        api.node.member = OptionalInt.of(member);
        JsonNode answer = api.get(ROUTE + 2);
        assertEquals(expected, state(answer.path("state")));
        assertTrue(
            certificate.add(
                EthereumSignature.decode(Bytes.ofHex(answer.path("signature").stringValue(null)))));
      }
      assertTrue(certificate.isComplete());
      api.node.member = OptionalInt.empty();
      api.error(404, "no_signature", api.send(api.request(ROUTE + 2)));
      api.error(404, "unknown_height", api.send(api.request(ROUTE + 3)));
    }
  }

  @Test
  void eachHeightIsSignedByItsOwnEpochAndAnEndNamesTheNext() throws Exception {
    List<KeyPair> keys = SampleChain.keys(4, 8);
    Roster next = new Roster(keys.stream().map(Seat::of).toList());
    try (ApiFixture api = new ApiFixture(ApiFixture.WITH_ADDRESSES)) {
      assertTrue(api.get(EPOCH + 1).path("end").isNull());
      api.error(404, "unknown_epoch", api.send(api.request(EPOCH + 2)));
      api.decide(api.chain.ending(keys));
      api.decide(api.chain.next());
      api.node.rosters.put(new Epoch(2), next);

      JsonNode signed = api.get(ROUTE + 1);
      FinalizedState end = state(signed.path("state"));
      assertEquals(List.of(1L, 2L), List.of(end.epoch(), end.nextEpoch()));
      assertEquals(StateSignatures.forContracts(next).hash(), end.nextCommittee());
      api.error(404, "no_signature", api.send(api.request(ROUTE + 2)));

      api.node.member = OptionalInt.of(4);
      api.error(404, "no_signature", api.send(api.request(ROUTE + 1)));
      FinalizedState later = state(api.get(ROUTE + 2).path("state"));
      assertEquals(List.of(2L, 2L), List.of(later.epoch(), later.nextEpoch()));
      assertEquals(StateSignatures.forContracts(next).hash(), later.nextCommittee());

      Bytes signature = Bytes.ofHex(signed.path("signature").stringValue(null));
      api.node.ends.put(Epoch.FIRST, new EndSignatures(end, List.of(signature), false));
      JsonNode stored = api.get(EPOCH + 1).path("end");
      assertEquals(signed.path("state"), stored.path("state"));
      assertEquals(signed.path("signature"), stored.at("/signatures/0"));
      assertEquals(
          StateSignatures.forContracts(next).stakes().firstKey().toString(),
          api.get(EPOCH + 2).at("/committee/0/address").stringValue());
    }
  }

  @Test
  void othersSayWhyTheySignNothing() throws Exception {
    try (ApiFixture api = new ApiFixture(SampleChain.GENESIS)) {
      api.error(404, "no_addresses", api.send(api.request(ROUTE + 0)));
    }
    Genesis damaged =
        SampleChain.GENESIS.withApplication(
            ApiFixture.WITH_ADDRESSES
                .application()
                .slice(0, ApiFixture.WITH_ADDRESSES.application().length() - 1));
    try (ApiFixture api = new ApiFixture(damaged)) {
      api.error(404, "no_addresses", api.send(api.request(ROUTE + 0)));
    }
    try (ApiFixture api = new ApiFixture(SampleChain.DISPERSED.withProtocolVersion(2))) {
      api.error(404, "dispersed", api.send(api.request(ROUTE + 0)));
    }
  }

  private static FinalizedState state(JsonNode state) {
    return new FinalizedState(
        state.path("epoch").longValue(0),
        state.path("height").longValue(0),
        Hash.parse(state.path("leaf").stringValue(null)),
        Hash.parse(state.path("blocks").stringValue(null)),
        state.path("timestamp_millis").longValue(0),
        state.path("next_epoch").longValue(0),
        Hash.parse(state.path("next_committee").stringValue(null)));
  }
}

package io.hotshot4j.settlement.internal.signing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.settlement.internal.signing.Certificates.Signers;
import io.hotshot4j.settlement.internal.signing.Message.Sign;
import io.hotshot4j.settlement.internal.signing.Message.Signed;
import io.hotshot4j.settlement.internal.signing.PeerMessageQueue.Received;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Requests for the signatures on one state, between members 0 to 3 and strangers. */
class StateSigningTest implements Peers {
  private static final long DAMAGED = 7;

  private final SampleChain sample =
      new SampleChain(
          Settlement.genesisWithoutL1(SampleChain.KEYS.stream().map(Seat::of).toList()));
  private final Block decided = sample.next().block();
  private final EthereumCommittee committee = EthereumCommittee.of(sample.genesis()).orElseThrow();
  private final Signers signers = new Signers(1, committee.hash());
  private final FinalizedState state =
      FinalizedState.at(decided, decided.header().stateCommitment(), committee.hash());
  private final OwnChain chain =
      new OwnChain(
          sample.epochs(),
          () -> 1,
          this::read,
          epoch -> Optional.of(committee).filter(_ -> epoch.value() <= 2),
          block -> Optional.of(block.header().stateCommitment()),
          _ -> Optional.empty());
  private final PeerCertificates writer =
      new PeerCertificates(
          Scheduler.SYSTEM, chain, _ -> Optional.empty(), key(0), this, () -> true);
  private final List<Message> sent = new ArrayList<>();
  private int reads;

  StateSigningTest() throws Exception {}

  private Optional<Block> read(long height) {
    reads++;
    if (height == DAMAGED) {
      throw new UncheckedIOException(new IOException("damaged"));
    }
    return Optional.of(decided).filter(_ -> height == 1);
  }

  @Override
  public void send(PeerId to, Message message) {
    sent.add(message);
  }

  @Override
  public void broadcast(Message message) {
    sent.add(message);
  }

  private static EthereumKey key(int number) {
    return EthereumKey.ofMember(Ed25519.insecureKeyPair(number)::deriveSecret);
  }

  private static Received from(int number, boolean isMember, Message message) {
    return new Received(Ed25519.insecureKeyPair(number).publicKey().toPeerId(), isMember, message);
  }

  private EthereumSignature signature(int number) {
    return key(number).sign(state.signingHash(sample.genesis().hash()));
  }

  private Received answer(int number) {
    return from(number, true, new Signed(Epoch.FIRST, 1, signature(number)));
  }

  private void ask(int signer, List<Received> requests) {
    new StateSigner(chain, key(signer), this, new Random(1)).tick(requests);
  }

  @Test
  void aMemberSignsOnlyItsOwnDecidedBlocksOfTheRequestedEpoch() {
    for (Sign request :
        List.of(
            new Sign(Epoch.FIRST, 2), new Sign(new Epoch(2), 1), new Sign(Epoch.FIRST, DAMAGED))) {
      ask(1, List.of(from(0, true, request)));
    }
    ask(4, List.of(from(0, true, new Sign(Epoch.FIRST, 1))));
    assertEquals(List.of(), sent);
    ask(1, List.of(from(0, true, new Sign(Epoch.FIRST, 1))));
    assertEquals(List.of(answer(1).message()), sent);
  }

  @Test
  void theWorkOfATickIsLimitedForEachPeerAndInTotal() {
    Sign request = new Sign(Epoch.FIRST, 1);
    ask(1, List.of(from(0, true, request), from(0, true, request)));
    assertEquals(1, reads);
    List<Received> flood = new ArrayList<>();
    for (int peer = 0; peer < 40; peer++) {
      flood.add(from(peer, peer >= 20, request));
    }
    ask(1, flood);
    assertEquals(1 + StateSigner.FOR_MEMBERS_PER_TICK + StateSigner.FOR_OTHERS_PER_TICK, reads);
  }

  @Test
  void aRootIsConfirmedByMoreThanAThirdOfTheStakeWithoutTheOwnSignature() throws Exception {
    Hash root = decided.header().stateCommitment();
    assertTrue(confirms(root, 1, 2));
    assertFalse(confirms(root, 1, 1, 4));
    assertFalse(confirms(Hash.ZERO.equals(root) ? decided.commitment() : Hash.ZERO, 1, 2, 3));
  }

  private boolean confirms(Hash root, int... members) throws IOException {
    StateCertificate certificate = writer.unsigned(decided, root);
    Arrays.stream(members).forEach(member -> certificate.add(signature(member)));
    return certificate.hasHonestSigner();
  }

  @Test
  void theWriterRepeatsItsRequestUntilAQuorumHasSigned() throws Exception {
    StateCertificate certificate = writer.request(signers, 1);
    Received forged = from(2, true, new Signed(Epoch.FIRST, 1, key(2).sign(Hash.ZERO)));
    writer.tick(List.of(answer(1), answer(1), forged, answer(4)));
    writer.tick(List.of());
    assertFalse(certificate.isComplete());
    assertEquals(List.of(new Sign(Epoch.FIRST, 1), new Sign(Epoch.FIRST, 1)), sent);
    writer.tick(List.of(answer(2)));
    assertEquals(certificate.arguments().toBytes(), writer.await(certificate, 0).toBytes());
  }

  @Test
  void aContractWithOtherMembersGetsNoSignatures() {
    assertThrows(IOException.class, () -> writer.request(new Signers(1, Hash.ZERO), 1));
    assertThrows(IOException.class, () -> writer.request(new Signers(2, committee.hash()), 1));
    assertEquals(List.of(), sent);
  }

  /** Neither source has a quorum by itself. */
  @Test
  void aSequencerOfAnEarlierReleaseCompletesWhatThePeersHaveSigned() throws Exception {
    StateCertificate partial = writer.request(signers, 1);
    writer.tick(List.of(answer(1)));
    Certificates peers =
        new Certificates() {
          @Override
          public AbiWriter at(Signers any, long height) throws IOException, InterruptedException {
            return writer.await(partial, 0);
          }

          @Override
          public AbiWriter atEnd(Signers any) {
            throw new AssertionError("no epoch ends");
          }
        };
    String problem = assertThrows(IOException.class, () -> peers.at(signers, 1)).toString();
    assertTrue(problem.contains("stake 2 of the required 3"), problem);

    HttpServer sequencer = sequencer(signature(2));
    URI url = URI.create("http://127.0.0.1:" + sequencer.getAddress().getPort());
    try (HttpCertificates http = new HttpCertificates(sample.genesis(), () -> List.of(url))) {
      assertThrows(IOException.class, () -> http.at(signers, 1));
      assertEquals(http.after(peers).at(signers, 1).toBytes(), partial.arguments().toBytes());
    } finally {
      sequencer.stop(0);
    }
  }

  private HttpServer sequencer(EthereumSignature signature) throws IOException {
    Map<String, Object> fields =
        Map.of(
            "epoch", 1,
            "height", 1,
            "leaf", state.leaf().toString(),
            "blocks", state.blocks().toString(),
            "timestamp_millis", state.timestampMillis(),
            "next_epoch", 1,
            "next_committee", committee.hash().toString());
    byte[] body =
        Json.write(Map.of("state", fields, "signature", "0x" + signature.encoded().toHex()));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v0/state-signature/block/1",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }
}

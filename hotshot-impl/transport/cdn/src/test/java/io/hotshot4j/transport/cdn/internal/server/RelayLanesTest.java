package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.cdn.internal.protocol.Burst;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's choice between a receiver's two connections. Senders use only the first. */
class RelayLanesTest {
  private static final Genesis GENESIS =
      Genesis.of(
          Committee.ofEqualStake(
              List.of(
                  Ed25519.insecureKeyPair(0).publicKey(), Ed25519.insecureKeyPair(1).publicKey())));

  private final RelayServer server;

  RelayLanesTest() throws IOException {
    server = TestServer.start(2, Optional.of(GENESIS), TestServer.ROOMY);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private RawPeer connect(int seed, int version) throws IOException, DecodeException {
    return new RawPeer(server.port(), seed, version).register().subscribe();
  }

  private RawPeer bulkOf(RawPeer receiver) throws IOException, DecodeException {
    return new RawPeer(server.port(), 0, receiver.spoken)
        .authenticate(CdnTrafficLane.BULK, receiver.session);
  }

  /** Sends forwards and a vote, and returns how many came before it on the control connection. */
  private static int aheadOfAVote(RawPeer sender, RawPeer receiver, int forwards)
      throws IOException {
    byte[] target = receiver.peer().toByteArray();
    for (int i = 0; i < forwards; i++) {
      sender.relay(CdnWireFormat.DIRECT, sender.peer(), target, Burst.forward());
    }
    sender.relay(CdnWireFormat.DIRECT, sender.peer(), target, Burst.vote());
    int ahead = 0;
    while (Burst.isForward(receiver.next(CdnWireFormat.DIRECT))) {
      ahead++;
    }
    return ahead;
  }

  @ParameterizedTest
  @ValueSource(ints = {CdnWireFormat.MIN_VERSION, CdnWireFormat.VERSION})
  void aVotePassesABurstOfSmallForwardsAndNoneIsLost(int version)
      throws IOException, DecodeException {
    try (RawPeer receiver = connect(0, version);
        RawPeer bulk = bulkOf(receiver);
        RawPeer sender = connect(1, version)) {
      long begin = System.nanoTime();
      int ahead = aheadOfAVote(sender, receiver, Burst.FORWARDS);
      Burst.assertWithinBudget(ahead, begin);
      for (int i = ahead; i < Burst.FORWARDS; i++) {
        assertTrue(Burst.isForward(bulk.next(CdnWireFormat.DIRECT)));
      }
    }
  }

  @Test
  void smallForwardsStillArriveWithoutABulkConnection() throws IOException, DecodeException {
    try (RawPeer receiver = connect(0, CdnWireFormat.VERSION);
        RawPeer sender = connect(1, CdnWireFormat.VERSION)) {
      // Far over the budget, but within the server's queue, which drops what does not fit.
      int forwards = 50;
      assertEquals(forwards, aheadOfAVote(sender, receiver, forwards));
    }
  }

  @Test
  void anObserverDoesNotUseUpTheBudgetOfMembers() throws IOException, DecodeException {
    try (RawPeer receiver = connect(0, CdnWireFormat.VERSION);
        RawPeer bulk = bulkOf(receiver);
        RawPeer member = connect(1, CdnWireFormat.VERSION);
        RawPeer observer = connect(9, CdnWireFormat.VERSION)) {
      aheadOfAVote(observer, receiver, Burst.FORWARDS);
      assertTrue(Burst.isForward(bulk.next(CdnWireFormat.DIRECT)));
      assertEquals(1, aheadOfAVote(member, receiver, 1));
    }
  }
}

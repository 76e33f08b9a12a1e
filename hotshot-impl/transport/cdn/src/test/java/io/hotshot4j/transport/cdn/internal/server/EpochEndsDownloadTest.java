package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.cdn.Ends;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the server asks a client for, and what it does with bad answers. */
class EpochEndsDownloadTest {
  private static final Bytes FULL_PIECE = Bytes.wrap(new byte[EpochMessages.MAX_PIECE_BYTES]);

  private final Ends ends = new Ends(0, 1).then(2).then(3).then(4);
  private final RelayServer server =
      TestServer.start(2, Optional.of(ends.genesis()), TestServer.ROOMY);
  private final List<RawPeer> peers = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (RawPeer peer : peers) {
      peer.close();
    }
    server.close();
  }

  private RawPeer peer(int seed) throws IOException, DecodeException {
    RawPeer peer = new RawPeer(server.port(), seed);
    peers.add(peer);
    return peer.register(Optional.of(ends.genesis()));
  }

  private void announce(RawPeer peer, int epoch) throws IOException {
    Hash root = ends.all.get(epoch - 2).block().commitment();
    peer.send(CdnWireFormat.LATEST, new EpochMessages.Latest(new Epoch(epoch), root, 1).encoded());
  }

  private static void expectRequest(RawPeer peer, int epoch, int offset)
      throws IOException, DecodeException {
    assertEquals(
        new EpochMessages.EndsRequest(new Epoch(epoch), offset),
        EpochMessages.EndsRequest.decode(peer.next(CdnWireFormat.ENDS_REQUEST)));
  }

  private static void answer(RawPeer peer, Bytes piece, boolean cut) throws IOException {
    peer.send(CdnWireFormat.ENDS, new EpochMessages.Ends(List.of(piece), cut).encoded());
  }

  /** The answer to a subscription comes after any request. */
  private static void expectNoRequest(RawPeer peer) throws IOException {
    peer.send(CdnWireFormat.SUBSCRIBE, new ControlMessages.Subscribe(List.of()).encoded());
    for (RawPeer.Frame frame = peer.next();
        frame.type() != CdnWireFormat.PEERS;
        frame = peer.next()) {
      assertNotEquals(CdnWireFormat.ENDS_REQUEST, frame.type());
    }
  }

  private long epoch() {
    return server.membership().orElseThrow().epoch().value();
  }

  @Test
  void onlyMissingEndsAreAskedForAndASilentClientDelaysNobody()
      throws IOException, DecodeException {
    RawPeer silent = peer(9);
    announce(silent, 4);
    expectRequest(silent, 1, 0);
    RawPeer member = peer(3);
    announce(member, 3);
    for (int epoch = 1; epoch <= 2; epoch++) {
      expectRequest(member, epoch, 0);
      answer(member, ends.all.get(epoch - 1).encoded(), false);
    }
    expectNoRequest(member);
    assertEquals(3, epoch());

    RawPeer lagging = peer(2);
    announce(lagging, 2);
    announce(lagging, 3);
    expectNoRequest(lagging);
    answer(silent, ends.all.getFirst().encoded(), false);
    expectRequest(silent, 3, 0);
  }

  @Test
  void aClientIsNotAskedAgainAfterAnUnreadableEnd() throws IOException, DecodeException {
    for (boolean cut : new boolean[] {false, true}) {
      RawPeer peer = peer(cut ? 8 : 9);
      announce(peer, 2);
      expectRequest(peer, 1, 0);
      answer(peer, Bytes.ofUtf8("no end"), cut);
      announce(peer, 3);
      expectNoRequest(peer);
    }
    assertEquals(1, epoch());
  }

  @Test
  void anEndThatNeverStopsIsDropped() throws IOException, DecodeException {
    RawPeer peer = peer(9);
    announce(peer, 2);
    for (int at = 0; at <= EpochMessages.MAX_END_BYTES; at += FULL_PIECE.length()) {
      expectRequest(peer, 1, at);
      answer(peer, FULL_PIECE, true);
    }
    expectNoRequest(peer);
  }

  @Test
  void unfinishedEndsShareOneLimit() throws IOException, DecodeException {
    RawPeer oldest = peer(8);
    announce(oldest, 2);
    expectRequest(oldest, 1, 0);
    for (int pieces = 1; pieces <= 16; pieces++) {
      answer(oldest, FULL_PIECE, true);
      expectRequest(oldest, 1, pieces * FULL_PIECE.length());
    }
    RawPeer next = peer(9);
    announce(next, 2);
    expectRequest(next, 1, 0);
    answer(next, FULL_PIECE, true);
    expectRequest(next, 1, 0);
    // An end that fits into one message needs none of that memory.
    answer(next, ends.all.getFirst().encoded(), false);
    expectNoRequest(next);
    assertEquals(2, epoch());
  }

  @Test
  void endsThatWereNotAskedForAreAProtocolError() throws IOException, DecodeException {
    RawPeer peer = peer(9);
    answer(peer, ends.all.getFirst().encoded(), false);
    assertTrue(peer.closeReason().text().contains("has not asked for"));
    assertEquals(1, epoch());
  }
}

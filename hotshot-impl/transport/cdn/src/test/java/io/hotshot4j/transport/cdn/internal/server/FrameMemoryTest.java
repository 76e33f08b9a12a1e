package io.hotshot4j.transport.cdn.internal.server;

import static io.hotshot4j.transport.cdn.internal.server.ClientSession.KeyRole.MEMBER;
import static io.hotshot4j.transport.cdn.internal.server.ClientSession.KeyRole.OBSERVER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.netty.internal.BoundedBufferPool;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who has to go when memory is short: members have 16 megabytes, and all queues 1,000 places. */
class FrameMemoryTest {
  private static final int MEGABYTE = 1 << 20;

  private final FrameMemory memory = FrameMemory.within(1 << 30, 1_024_000, 16 * MEGABYTE, 1);
  private final SharedServerState hub =
      new SharedServerState(
          TestServer.settings(),
          HandshakeAndEpochVerifiers.of(Ed25519.verifier()),
          memory,
          Runnable::run);
  private final List<ByteBuf> frames = new ArrayList<>();
  private final List<EmbeddedChannel> channels = new ArrayList<>();
  private final List<ClientSession> sessions = new ArrayList<>();

  /** What waits when a connection is closed fails. */
  private static final class ClosedQuietly extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      assertInstanceOf(ClosedChannelException.class, cause);
    }
  }

  private AcceptedClientConnection connection() {
    EmbeddedChannel channel =
        new EmbeddedChannel(new ClosedQuietly()) {
          @Override
          protected void doWrite(ChannelOutboundBuffer waiting) {
            // The client reads nothing.
          }
        };
    channel.config().setWriteBufferHighWaterMark(Integer.MAX_VALUE);
    channels.add(channel);
    FrameDecoder decoder =
        new FrameDecoder(memory.room(false), CdnWireFormat.LIMIT_BEFORE, () -> 0);
    return new AcceptedClientConnection(hub, decoder, channel);
  }

  /** With frames that wait on its bulk connection. */
  private void client(ClientSession.KeyRole keyRole, ByteBuf... waiting) {
    int id = sessions.size();
    ClientJoinRequest registrant =
        new ClientJoinRequest(
            Ed25519.insecureKeyPair(id).publicKey(),
            0,
            Hash.ZERO,
            false,
            Optional.empty(),
            Bytes.EMPTY,
            0);
    ClientSession session = new ClientSession(id, registrant, connection());
    AcceptedClientConnection bulk = connection();
    session.bulk(bulk);
    session.keyRole(keyRole);
    for (ByteBuf frame : waiting) {
      bulk.outlet().write(frame, session, 4);
    }
    bulk.outlet().flush();
    sessions.add(session);
  }

  /** One that a member has sent. */
  private ByteBuf frame(int megabytes) {
    FrameDecoder decoder = new FrameDecoder(memory.room(true), CdnWireFormat.LIMIT_BEFORE, () -> 0);
    decoder.trust(() -> CdnWireFormat.LIMIT_AFTER);
    EmbeddedChannel sender = new EmbeddedChannel(decoder);
    int length = megabytes * MEGABYTE;
    sender.writeInbound(Unpooled.buffer().writeInt(length).writeZero(length));
    ByteBuf frame = sender.readInbound();
    sender.close();
    frames.add(frame);
    return frame;
  }

  /** Places of the clients whose control connection is closed by then. */
  private List<Integer> cutOff(long now) {
    memory.relieve(sessions, now);
    return IntStream.range(0, sessions.size())
        .filter(i -> !channels.get(2 * i).isOpen())
        .boxed()
        .toList();
  }

  @Test
  void aFrameCountsOnceHoweverManyWaitForIt() {
    ByteBuf frame = frame(4);
    for (int i = 0; i < 20; i++) {
      client(i > 3 ? OBSERVER : MEMBER, frame);
    }
    assertEquals(List.of(), cutOff(FrameMemory.GRACE_NANOS));
  }

  @Test
  void theFullestObserverGoesBeforeAnyMember() {
    client(MEMBER, frame(4), frame(4));
    client(OBSERVER, frame(1));
    client(OBSERVER, frame(4));
    client(OBSERVER);
    assertEquals(List.of(2), cutOff(0));
  }

  /** Strangers have their keys for nothing: one cut off at a time would change nothing. */
  @Test
  void allObserversWithFullQueuesGoAtOnce() {
    client(MEMBER, frame(4), frame(4));
    ByteBuf block = frame(4);
    for (int i = 0; i < 20; i++) {
      client(OBSERVER, block);
    }
    client(OBSERVER, frame(1));
    assertEquals(IntStream.rangeClosed(1, 20).boxed().toList(), cutOff(0));
  }

  /** Who reads has an empty queue by then. */
  @Test
  void observersDoNotPayForWhatMembersHoldAndMembersHaveAMoment() {
    assertEquals(List.of(), cutOff(7));
    client(MEMBER, frame(4));
    client(MEMBER, frame(4), frame(4), frame(1));
    client(OBSERVER);
    assertEquals(List.of(), cutOff(6 + FrameMemory.GRACE_NANOS));
    assertEquals(List.of(1), cutOff(7 + FrameMemory.GRACE_NANOS));
  }

  /** A place in a queue is on the heap, and nobody waits for that. */
  @Test
  void smallFramesCountForEachWhoWaits() {
    ByteBuf vote = frame(1);
    ByteBuf[] votes = Collections.nCopies(125, vote).toArray(ByteBuf[]::new);
    client(OBSERVER, Arrays.copyOf(votes, 124));
    for (int i = 0; i < 7; i++) {
      client(MEMBER, votes);
    }
    assertEquals(List.of(), cutOff(0));
    client(MEMBER, vote, vote);
    assertEquals(List.of(1, 2), cutOff(0));
    client(OBSERVER, vote);
    assertEquals(List.of(0, 1, 2), cutOff(0));
  }

  /** Whole chunks count, and a new one is taken only if it fits. */
  @Test
  void noMoreIsTakenFromTheJvmThanAllowed() {
    BoundedBufferPool pool = memory.pool(true);
    for (ByteBuf part = pool.part(64 << 10); part != null; part = pool.part(64 << 10)) {
      frames.add(part);
      assertTrue(pool.reserved() <= pool.limit(), pool.reserved() + " bytes");
    }
    assertTrue(frames.size() * (64 << 10) >= pool.limit() / 4 * 3, frames.size() + " parts");
    assertEquals(0, memory.pool(false).reserved());
  }

  @Test
  void theLimitFollowsTheJvm() {
    FrameMemory small = FrameMemory.within(64 * MEGABYTE, 1 << 30, 392L * MEGABYTE, 1);
    assertEquals(40 * MEGABYTE, small.pool(true).limit());
    assertEquals(8 * MEGABYTE, small.pool(false).limit());
    assertEquals(Optional.empty(), FrameMemory.shortage(32 * MEGABYTE, 4 << 20));
    assertTrue(FrameMemory.shortage(127 * MEGABYTE, 16 << 20).orElseThrow().contains("128 MiB"));
    String advice = FrameMemory.shortage(31 * MEGABYTE, 4 << 20).orElseThrow();
    assertTrue(advice.contains("has 31 MiB") && advice.contains("need 32"), advice);
  }

  @AfterEach
  void close() {
    frames.forEach(ByteBuf::release);
    channels.forEach(EmbeddedChannel::close);
  }
}

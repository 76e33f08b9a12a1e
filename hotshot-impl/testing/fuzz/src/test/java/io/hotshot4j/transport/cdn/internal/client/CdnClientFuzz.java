package io.hotshot4j.transport.cdn.internal.client;

import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.fuzz.Samples;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.Defects;
import io.hotshot4j.transport.cdn.DuplexEmbeddedChannel;
import io.hotshot4j.transport.cdn.FuzzSettings;
import io.hotshot4j.transport.cdn.internal.protocol.CdnMessagesFuzz;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RelayHeader;
import io.hotshot4j.transport.cdn.internal.protocol.ServerIdentity;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.hotshot4j.transport.netty.internal.InboundFrameAllocatorAndLimits;
import io.hotshot4j.transport.netty.internal.tls.TlsReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * B-28: a lying server talks to a client's connection. The input is the stream. No defect is
 * logged, and the owner is told once that the connection is closed. The stream is also given to a
 * client as what TLS has decrypted, which must accept it only after the server's proof.
 */
public final class CdnClientFuzz {
  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);
  private static final Signer SERVER = Ed25519.signer(Samples.KEYS.get(1));
  private static final Hash TLS_KEY = Samples.hash(9);
  private static final Bytes PROOF =
      new ServerIdentity(
              SERVER.publicKey(),
              SERVER.sign(ServerIdentity.statement(TLS_KEY)).toCompletableFuture().join())
          .encoded();
  private static final EpochEnd END = CdnMessagesFuzz.end(Membership.of(Samples.GENESIS), 1);

  private CdnClientFuzz() {}

  /** Reads all that a client reads. */
  private static final class Owner implements ClientLink.Owner {
    int accepted;
    int closed;
    final KnownEpochEnds ends = new KnownEpochEnds();

    Owner() {
      ends.add(END, END.encoded());
    }

    @Override
    public void onAccepted(ClientLink link, long session) {
      accepted++;
    }

    @Override
    public int longestFrame() {
      return CdnWireFormat.LIMIT_AFTER;
    }

    @Override
    public void onFrame(ClientLink link, int type, ByteBuf frame) throws DecodeException {
      require(accepted == 1 && closed == 0, "a frame outside of the connection's life");
      switch (type) {
        case CdnWireFormat.PROGRESS -> ControlMessages.Progress.decode(CdnWireFormat.body(frame));
        case CdnWireFormat.START -> ControlMessages.Start.decode(CdnWireFormat.body(frame));
        case CdnWireFormat.RESUME -> EpochMessages.Resume.decode(CdnWireFormat.body(frame));
        case CdnWireFormat.ENDS_REQUEST ->
            link.send(ends.answer(EpochMessages.EndsRequest.decode(CdnWireFormat.body(frame))));
        case CdnWireFormat.PEERS -> ControlMessages.Peers.decode(CdnWireFormat.body(frame));
        case CdnWireFormat.PEER -> ControlMessages.Peer.decode(CdnWireFormat.body(frame));
        case CdnWireFormat.DIRECT, CdnWireFormat.BROADCAST -> {
          RelayHeader header = RelayHeader.of(frame, CdnWireFormat.MAX_PAYLOAD);
          require(header.payloadAt() + header.payloadLength() == frame.writerIndex(), "payload");
          require(header.sender(frame).toByteArray().length > 0, "no sender");
        }
        default -> throw new DecodeException("unknown frame type " + type);
      }
    }

    @Override
    public void onClosed(ClientLink link, ConnectionRefusal reason) {
      closed++;
    }
  }

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    run(data, Optional.empty());
    if (run(data, Optional.of(SERVER.publicKey())).accepted > 0) {
      require(Bytes.wrap(data).toHex().contains(PROOF.toHex()), "accepted without the proof");
    }
  }

  private static Owner run(byte[] data, Optional<PublicKey> serverKey) {
    CdnAddress address = new CdnAddress("localhost", 1, serverKey);
    ClientSettings settings =
        FuzzSettings.of(CdnClientOptions.of(address, Ed25519.signer(Samples.KEYS.get(0)), 7));
    Defects.forget();
    Owner owner = new Owner();
    DuplexEmbeddedChannel channel = new DuplexEmbeddedChannel();
    FrameDecoder decoder =
        new FrameDecoder(
            InboundFrameAllocatorAndLimits.of(HEAP, Integer.MAX_VALUE),
            CdnWireFormat.LIMIT_BEFORE,
            () -> 0);
    ClientLink link =
        new ClientLink(
            owner,
            settings,
            CdnTrafficLane.CONTROL,
            0,
            channel,
            decoder,
            serverKey.map(_ -> Samples.hash(8)));
    channel.pipeline().addLast(decoder, link);
    channel.pipeline().fireChannelActive();
    serverKey.ifPresent(
        _ -> channel.pipeline().fireUserEventTriggered(new TlsReader.Established(TLS_KEY)));
    channel.writeInbound(Unpooled.wrappedBuffer(data));
    channel.runPendingTasks();
    channel.finishAndReleaseAll();
    require(owner.closed == 1, "told " + owner.closed + " times that it is closed");
    Defects.requireNone();
    return owner;
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    PeerId peer = Samples.KEYS.get(1).publicKey().toPeerId();
    CanonicalWriter stream = new CanonicalWriter(1024);
    frame(
        stream,
        CdnWireFormat.CHALLENGE,
        new ControlMessages.Challenge(CdnWireFormat.MIN_VERSION, Samples.hash(1)).encoded());
    frame(stream, CdnWireFormat.ACCEPTED, new ControlMessages.Accepted(5).encoded());
    Bytes greeting = stream.toBytes();
    Map<String, byte[]> seeds = new LinkedHashMap<>();
    seeds.put("greeting", greeting.toByteArray());
    CanonicalWriter all = new CanonicalWriter(1024).raw(greeting);
    frame(all, CdnWireFormat.PROGRESS, new ControlMessages.Progress(1, 4).encoded());
    frame(all, CdnWireFormat.START, CdnMessagesFuzz.start().encoded());
    frame(all, CdnWireFormat.PEERS, new ControlMessages.Peers(List.of(peer)).encoded());
    frame(all, CdnWireFormat.PEER, new ControlMessages.Peer(peer, false).encoded());
    frame(all, CdnWireFormat.RESUME, new EpochMessages.Resume(Timing.defaults()).encoded());
    frame(all, CdnWireFormat.ENDS_REQUEST, new EpochMessages.EndsRequest(Epoch.FIRST, 3).encoded());
    frame(all, CdnWireFormat.PING, Bytes.EMPTY);
    frame(all, CdnWireFormat.DIRECT, Bytes.ofHex("02aabb01cc0102030405"));
    frame(all, CdnWireFormat.CLOSE, new ControlMessages.Close(CloseReason.BUSY, "busy").encoded());
    seeds.put("everything", all.toBytes().toByteArray());
    CanonicalWriter proved = new CanonicalWriter(1024);
    frame(proved, CdnWireFormat.IDENTITY, PROOF);
    seeds.put("proof-of-the-server", proved.raw(greeting).toBytes().toByteArray());
    return seeds;
  }

  private static void frame(CanonicalWriter stream, int type, Bytes body) {
    stream.i32(1 + body.length()).u8(type).raw(body);
  }
}

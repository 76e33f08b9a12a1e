package io.hotshot4j.transport.cdn.internal.protocol;

import static io.hotshot4j.fuzz.Laws.canonical;
import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.fuzz.Laws;
import io.hotshot4j.fuzz.Samples;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** B-15, B-28, R-14: bodies of the CDN's frames. The first byte is the type of the frame. */
public final class CdnMessagesFuzz {
  private CdnMessagesFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    if (data.length == 0) {
      return;
    }
    byte[] body = Samples.behindSelector(data);
    switch (data[0] & 0xff) {
      case CdnWireFormat.CHALLENGE ->
          canonical(
              body, 64, ControlMessages.Challenge::decode, ControlMessages.Challenge::encoded);
      case CdnWireFormat.HELLO ->
          canonical(body, 64, ControlMessages.Hello::decode, ControlMessages.Hello::encoded);
      case CdnWireFormat.ACCEPTED ->
          canonical(body, 64, ControlMessages.Accepted::decode, ControlMessages.Accepted::encoded);
      case CdnWireFormat.REGISTER ->
          canonical(body, 64, ControlMessages.Register::decode, ControlMessages.Register::encoded);
      case CdnWireFormat.PROGRESS ->
          canonical(body, 64, ControlMessages.Progress::decode, ControlMessages.Progress::encoded);
      case CdnWireFormat.START ->
          canonical(body, 64, ControlMessages.Start::decode, ControlMessages.Start::encoded);
      case CdnWireFormat.SUBSCRIBE ->
          canonical(
              body, 256, ControlMessages.Subscribe::decode, ControlMessages.Subscribe::encoded);
      case CdnWireFormat.PEERS ->
          canonical(body, 64, ControlMessages.Peers::decode, ControlMessages.Peers::encoded);
      case CdnWireFormat.PEER ->
          canonical(body, 64, ControlMessages.Peer::decode, ControlMessages.Peer::encoded);
      case CdnWireFormat.LATEST ->
          canonical(body, 64, EpochMessages.Latest::decode, EpochMessages.Latest::encoded);
      case CdnWireFormat.ENDS_REQUEST ->
          canonical(
              body, 64, EpochMessages.EndsRequest::decode, EpochMessages.EndsRequest::encoded);
      case CdnWireFormat.ENDS ->
          canonical(body, 64, EpochMessages.Ends::decode, EpochMessages.Ends::encoded);
      case CdnWireFormat.RESUME ->
          canonical(body, 64, EpochMessages.Resume::decode, EpochMessages.Resume::encoded);
      case CdnWireFormat.NAMES ->
          canonical(body, 64, EpochMessages.Names::decode, EpochMessages.Names::encoded);
      case CdnWireFormat.LIMITS ->
          canonical(body, 64, EpochMessages.Limits::decode, EpochMessages.Limits::encoded);
      case CdnWireFormat.IDENTITY ->
          canonical(body, 64, ServerIdentity::decode, ServerIdentity::encoded);
      case CdnWireFormat.CLOSE ->
          Laws.stable(body, 64, ControlMessages.Close::decode, ControlMessages.Close::encoded)
              .ifPresent(close ->
                  require(
                      close.text().chars().noneMatch(Character::isISOControl),
                      "a control character on its way into a log"));
      case CdnWireFormat.DIRECT, CdnWireFormat.BROADCAST -> relayed(data[0], body);
      default -> {}
    }
  }

  /** Checks that a decoded header encodes to the same bytes. */
  private static void relayed(int type, byte[] body) {
    ByteBuf frame = CdnWireFormat.frame(type, Bytes.wrap(body));
    try {
      RelayHeader header = RelayHeader.of(frame, CdnWireFormat.MAX_PAYLOAD);
      byte[] sender = header.sender(frame).toByteArray();
      byte[] target = header.target(frame).toByteArray();
      require(header.isFrom(sender, frame), "the sender is somebody else");
      ByteBuf written = Unpooled.buffer();
      RelayHeader.write(written, type, sender, target, header.payloadLength());
      written.writeBytes(frame, header.payloadAt(), header.payloadLength());
      require(ByteBufUtil.equals(frame, written), "another frame when written again");
    } catch (DecodeException e) {
      Laws.requireReason(e);
    }
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    PublicKey key = Samples.KEYS.getFirst().publicKey();
    PeerId peer = key.toPeerId();
    Map<String, byte[]> seeds = new LinkedHashMap<>();
    put(
        seeds,
        CdnWireFormat.CHALLENGE,
        new ControlMessages.Challenge(1, Samples.hash(1)).encoded());
    put(seeds, CdnWireFormat.HELLO, hello(key, CdnTrafficLane.CONTROL, 0).encoded());
    put(seeds, CdnWireFormat.ACCEPTED, new ControlMessages.Accepted(5).encoded());
    put(
        seeds,
        CdnWireFormat.REGISTER,
        new ControlMessages.Register(Samples.hash(3), true, Optional.of(Samples.GENESIS))
            .encoded());
    put(seeds, CdnWireFormat.PROGRESS, new ControlMessages.Progress(1, 4).encoded());
    put(seeds, CdnWireFormat.START, start().encoded());
    put(
        seeds,
        CdnWireFormat.SUBSCRIBE,
        new ControlMessages.Subscribe(List.of(new Topic("a"), new Topic("b.c-1"))).encoded());
    put(seeds, CdnWireFormat.PEERS, new ControlMessages.Peers(List.of(peer, peer)).encoded());
    put(seeds, CdnWireFormat.PEER, new ControlMessages.Peer(peer, true).encoded());
    put(
        seeds,
        CdnWireFormat.CLOSE,
        new ControlMessages.Close(CloseReason.BUSY, "line\nbreak").encoded());
    put(
        seeds,
        CdnWireFormat.LATEST,
        new EpochMessages.Latest(new Epoch(2), Samples.hash(4), 7).encoded());
    put(
        seeds,
        CdnWireFormat.ENDS_REQUEST,
        new EpochMessages.EndsRequest(new Epoch(2), 1 << 20).encoded());
    put(
        seeds,
        CdnWireFormat.ENDS,
        new EpochMessages.Ends(List.of(Bytes.ofHex("01"), Bytes.ofHex("0203")), false).encoded());
    put(seeds, CdnWireFormat.RESUME, new EpochMessages.Resume(Timing.defaults()).encoded());
    put(seeds, CdnWireFormat.DIRECT, Bytes.ofHex("02aabb01cc0102030405"));
    put(seeds, CdnWireFormat.NAMES, new EpochMessages.Names(new Epoch(2), List.of(key)).encoded());
    put(
        seeds,
        CdnWireFormat.IDENTITY,
        new ServerIdentity(key, new Signature(Bytes.ofHex("dead"))).encoded());
    put(seeds, CdnWireFormat.BROADCAST, Bytes.ofHex("02aabb0161"));
    return seeds;
  }

  public static ControlMessages.Start start() {
    return new ControlMessages.Start(true, Timing.defaults(), Samples.GENESIS);
  }

  /** Returns an end that names one key, with a signature of one byte from every member. */
  public static EpochEnd end(Membership of, int key) {
    Committee next = Committee.ofEqualStake(List.of(Samples.KEYS.get(key).publicKey()));
    BlockHeader header =
        new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, Bytes.EMPTY)
            .ending(NextEpoch.of(1, next));
    Block ending = Block.extending(of.root().leaf(), of.root().view().plus(1), of.epoch(), header);
    Leaf child =
        Block.extending(ending.leaf(), ending.view().plus(1), of.epoch(), BlockHeader.closing())
            .leaf();
    int members = of.committee().size();
    SignerSet all = SignerSet.of(IntStream.range(0, members).toArray());
    return new EpochEnd(
        ending,
        List.of(child),
        new QuorumCertificate(
            child.commitment(), child.view(), of.epoch(), all, Bytes.wrap(new byte[members])));
  }

  public static ControlMessages.Hello hello(PublicKey key, CdnTrafficLane lane, long session) {
    return new ControlMessages.Hello(
        CdnWireFormat.VERSION,
        7,
        key,
        lane,
        session,
        Samples.hash(2),
        new Signature(Bytes.ofHex("dead")));
  }

  private static void put(Map<String, byte[]> seeds, int type, Bytes body) {
    seeds.put("type-" + type, Samples.selected(type, body));
  }
}

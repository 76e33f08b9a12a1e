package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The messages other than relayed frames: one record per frame type, each with one encoding. */
public final class ControlMessages {
  /** The maximum number of topics in a subscription. */
  public static final int MAX_TOPICS = 16;

  /** The maximum length in bytes of the text in a close message. */
  static final int MAX_TEXT = 1024;

  private static final int MAX_GENESIS_BYTES = 2 << 20;

  /** The maximum number of peers that a server may report as present. */
  public static final int MAX_PEERS = 16_384;

  private ControlMessages() {}

  /**
   * The server's first message, with its highest protocol version and a nonce for the client to
   * sign.
   */
  public record Challenge(int version, Hash nonce) {
    public Bytes encoded() {
      return new CanonicalWriter(36).i32(version).hash(nonce).toBytes();
    }

    public static Challenge decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Challenge challenge = new Challenge(reader.i32(), reader.hash());
      reader.end();
      return challenge;
    }
  }

  /**
   * The client's signed answer to the challenge. {@code version} is the lower of the two sides'
   * versions, which both use from then on; {@code session} is 0 on the control connection.
   */
  public record Hello(
      int version,
      long chainId,
      PublicKey key,
      CdnTrafficLane lane,
      long session,
      Hash nonce,
      Signature signature) {
    private static final String TAG = "hotshot4j/cdn-challenge";
    private static final String TLS_TAG = "hotshot4j/cdn-tls-challenge";

    /**
     * Returns the statement to sign. It covers both nonces, so no answer can be replayed, and the
     * connection's TLS keys, so none can be passed on to another server or to a plain connection.
     */
    public static Statement statement(
        int version,
        Hash serverNonce,
        Optional<TlsKeys> tls,
        long chainId,
        PublicKey key,
        CdnTrafficLane lane,
        long session,
        Hash clientNonce) {
      CanonicalWriter challenge =
          CanonicalWriter.tagged(tls.isPresent() ? TLS_TAG : TAG, 224)
              .i32(version)
              .hash(serverNonce)
              .hash(clientNonce)
              .u8(lane.ordinal())
              .i64(session)
              .bytes(key.encoded());
      tls.ifPresent(keys -> challenge.hash(keys.server()).hash(keys.client()));
      return Statement.transportChallenge(chainId, challenge.sha256());
    }

    public Statement statement(Hash serverNonce, Optional<TlsKeys> tls) {
      return statement(version, serverNonce, tls, chainId, key, lane, session, nonce);
    }

    public Bytes encoded() {
      return new CanonicalWriter(256)
          .i32(version)
          .i64(chainId)
          .bytes(key.encoded())
          .u8(lane.ordinal())
          .i64(session)
          .hash(nonce)
          .bytes(signature.encoded())
          .toBytes();
    }

    public static Hello decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Hello hello =
          new Hello(
              reader.i32(),
              reader.counter("chain id"),
              keyFrom(reader),
              flag(reader, "connection kind") ? CdnTrafficLane.BULK : CdnTrafficLane.CONTROL,
              reader.i64(),
              reader.hash(),
              new Signature(reader.bytes(Signature.MAX_LENGTH, "length of a signature")));
      reader.end();
      return hello;
    }
  }

  /**
   * The server's confirmation that the client has proved its key. The session ties the bulk
   * connection to the control connection.
   */
  public record Accepted(long session) {
    public Bytes encoded() {
      return new CanonicalWriter(8).i64(session).toBytes();
    }

    public static Accepted decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Accepted accepted = new Accepted(reader.i64());
      reader.end();
      return accepted;
    }
  }

  /**
   * A client's request to join the network. {@code instance} is a random value that tells a
   * reconnect from a restart; {@code hasRun} says that the node has stored state for {@code
   * genesis}.
   */
  public record Register(Hash instance, boolean hasRun, Optional<Genesis> genesis) {
    public Bytes encoded() {
      CanonicalWriter writer = new CanonicalWriter(256).hash(instance).u8(hasRun ? 1 : 0);
      genesis.ifPresent(known -> writer.bytes(known.encoded()));
      return writer.toBytes();
    }

    public static Register decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Hash instance = reader.hash();
      boolean hasRun = flag(reader, "has run");
      Optional<Genesis> genesis =
          reader.remaining() == 0 ? Optional.empty() : Optional.of(genesisFrom(reader));
      reader.end();
      return new Register(instance, hasRun, genesis);
    }
  }

  /**
   * Reports how many of the expected members are connected, and also acknowledges a registration.
   */
  public record Progress(int connected, int expected) {
    public Bytes encoded() {
      return new CanonicalWriter(8).i32(connected).i32(expected).toBytes();
    }

    public static Progress decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Progress progress =
          new Progress(
              reader.count(Committee.MAX_MEMBERS, "connected nodes"),
              reader.count(Committee.MAX_MEMBERS, "expected nodes"));
      reader.end();
      return progress;
    }
  }

  /** The start signal with everything a node needs. */
  public record Start(boolean founding, Timing timing, Genesis genesis) {
    private static final int CONFIG_VERSION = 1;

    public Bytes encoded() {
      CanonicalWriter writer = new CanonicalWriter(256).u8(CONFIG_VERSION).u8(founding ? 1 : 0);
      return write(timing, writer).bytes(genesis.encoded()).toBytes();
    }

    public static Start decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      int version = reader.u8();
      if (version != CONFIG_VERSION) {
        throw new DecodeException("unsupported configuration version " + version);
      }
      Start start = new Start(flag(reader, "founding"), timingFrom(reader), genesisFrom(reader));
      reader.end();
      return start;
    }
  }

  /**
   * The topics that the client wants. A client's first such message also says that its transport
   * has started.
   */
  public record Subscribe(List<Topic> topics) {
    public Bytes encoded() {
      CanonicalWriter writer = new CanonicalWriter(64).i32(topics.size());
      topics.forEach(topic -> writer.bytes(Bytes.ofUtf8(topic.name())));
      return writer.toBytes();
    }

    public static Subscribe decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      int count = reader.count(MAX_TOPICS, "topics");
      List<Topic> topics = new ArrayList<>();
      try {
        for (int i = 0; i < count; i++) {
          topics.add(new Topic(reader.bytes(64, "length of a topic").utf8()));
        }
      } catch (IllegalArgumentException _) {
        throw new DecodeException("malformed topic name");
      }
      reader.end();
      return new Subscribe(topics);
    }
  }

  /** The server's answer to a subscription: all peers that are present. */
  public record Peers(List<PeerId> present) {
    public Bytes encoded() {
      CanonicalWriter writer = new CanonicalWriter(256).i32(present.size());
      present.forEach(peer -> writer.bytes(Bytes.wrap(peer.toByteArray())));
      return writer.toBytes();
    }

    public static Peers decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      int count = reader.count(MAX_PEERS, "peers");
      List<PeerId> present = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        present.add(keyFrom(reader).toPeerId());
      }
      reader.end();
      return new Peers(present);
    }
  }

  /** Reports that a peer has connected or disconnected. */
  public record Peer(PeerId peer, boolean present) {
    public Bytes encoded() {
      return new CanonicalWriter(64)
          .bytes(Bytes.wrap(peer.toByteArray()))
          .u8(present ? 1 : 0)
          .toBytes();
    }

    public static Peer decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Peer peer = new Peer(keyFrom(reader).toPeerId(), flag(reader, "presence"));
      reader.end();
      return peer;
    }
  }

  /** The last message on a connection, with the reason for closing it. */
  public record Close(CloseReason reason, String text) {
    public Bytes encoded() {
      Bytes utf8 = Bytes.ofUtf8(text);
      return new CanonicalWriter(64)
          .u8(reason.code())
          .bytes(utf8.slice(0, Math.min(MAX_TEXT, utf8.length())))
          .toBytes();
    }

    public static Close decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      CloseReason reason = CloseReason.ofCode(reader.u8());
      // The text goes into logs, so line breaks and other control characters are replaced below.
      String text = reader.bytes(MAX_TEXT, "length of a reason").utf8();
      reader.end();
      return new Close(reason, text.replaceAll("\\p{Cntrl}", " "));
    }
  }

  static CanonicalWriter write(Timing timing, CanonicalWriter writer) {
    return writer
        .i64(timing.viewTimeout().toNanos())
        .i32(timing.timeoutRatio().numerator())
        .i32(timing.timeoutRatio().denominator())
        .i64(timing.minProposeTime().toNanos())
        .i64(timing.maxProposeTime().toNanos())
        .i32(timing.minTransactions())
        .i64(timing.roundStartDelay().toNanos());
  }

  static Timing timingFrom(CanonicalReader reader) throws DecodeException {
    try {
      Duration viewTimeout = Duration.ofNanos(reader.i64());
      Ratio ratio = new Ratio(reader.i32(), reader.i32());
      Duration minPropose = Duration.ofNanos(reader.i64());
      Duration maxPropose = Duration.ofNanos(reader.i64());
      int minTransactions = reader.i32();
      Duration roundStart = Duration.ofNanos(reader.i64());
      return new Timing(viewTimeout, ratio, minPropose, maxPropose, minTransactions, roundStart);
    } catch (IllegalArgumentException e) {
      throw new DecodeException("invalid configuration: " + e.getMessage());
    }
  }

  static PublicKey keyFrom(CanonicalReader reader) throws DecodeException {
    Bytes encoded = reader.bytes(PeerId.MAX_LENGTH, "length of a public key");
    if (encoded.isEmpty()) {
      throw new DecodeException("empty public key");
    }
    return new PublicKey(encoded);
  }

  private static Genesis genesisFrom(CanonicalReader reader) throws DecodeException {
    return Genesis.decode(reader.bytes(MAX_GENESIS_BYTES, "length of a genesis"));
  }

  static boolean flag(CanonicalReader reader, String what) throws DecodeException {
    int value = reader.u8();
    if (value > 1) {
      throw new DecodeException(what + " is " + value + ", not 0 or 1");
    }
    return value == 1;
  }
}

package io.hotshot4j.transport.tcp.internal.pieces;

import static io.hotshot4j.fuzz.Laws.canonical;
import static io.hotshot4j.fuzz.Laws.stable;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.fuzz.Laws;
import io.hotshot4j.fuzz.Samples;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.address.AddressFile;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.relay.DiffieHellmanCertificate;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope;
import io.hotshot4j.transport.tcp.internal.relay.RelayFrameBody;
import io.hotshot4j.transport.tcp.internal.relay.RelayPathAck;
import io.hotshot4j.transport.tcp.internal.wire.Hello;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import io.hotshot4j.transport.tcp.internal.wire.TopicSubscriptionFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Bodies of the TCP transport's frames, and its address file. The first byte selects which. */
public final class TcpMessagesFuzz {
  private static final int HELLO = 0;
  private static final int TOPICS = 1;
  private static final int RECORD = 2;
  private static final int FILE = 3;
  private static final int MANIFEST = 4;
  private static final int PIECE = 5;
  private static final int ADDRESSED = 6;
  private static final int ENVELOPE = 7;
  private static final int REPORT = 8;
  private static final int LONGEST_FRAME = 1 << 30;

  private TcpMessagesFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    var _ = decoded(data);
  }

  private static Optional<?> decoded(byte[] data) {
    if (data.length == 0) {
      return Optional.empty();
    }
    byte[] body = Samples.behindSelector(data);
    return switch (data[0] & 0xff) {
      // Later versions may append fields to a hello, and topics come in any order.
      case HELLO -> stable(body, 64, Hello::decode, Hello::encoded);
      case TOPICS -> stable(body, 256, TopicSubscriptionFrame::decode, TcpMessagesFuzz::sorted);
      case RECORD -> canonical(body, 64, AddressRecord::decode, AddressRecord::encoded);
      case FILE -> canonical(body, 64, TcpMessagesFuzz::content, TcpMessagesFuzz::file);
      case MANIFEST ->
          canonical(
              body,
              64,
              input -> BroadcastManifest.decode(input, LONGEST_FRAME),
              BroadcastManifest::encoded);
      case PIECE -> canonical(body, 64, ErasureCodedPiece::decode, TcpMessagesFuzz::body);
      case ADDRESSED -> canonical(body, 64, RelayFrameBody::decode, TcpMessagesFuzz::body);
      case ENVELOPE -> canonical(body, 64, RelayEnvelope::decode, TcpMessagesFuzz::body);
      case REPORT -> stable(body, 256, RelayPathAck::decode, TcpMessagesFuzz::sorted);
      default -> Optional.empty();
    };
  }

  private static Bytes sorted(Set<Topic> topics) {
    Set<Topic> sorted = new TreeSet<>(Comparator.comparing(Topic::name));
    sorted.addAll(topics);
    return TopicSubscriptionFrame.encode(sorted);
  }

  private static Bytes sorted(RelayPathAck report) {
    Bytes encoded = report.encoded();
    Bytes topics = sorted(report.topics());
    Bytes fields = encoded.slice(0, encoded.length() - topics.length());
    return new CanonicalWriter(encoded.length()).raw(fields).raw(topics).toBytes();
  }

  private static Bytes body(RelayFrameBody frame) {
    return new CanonicalWriter(64)
        .bytes(MeshWireFormat.bytesOf(frame.peer()))
        .raw(frame.envelope())
        .toBytes();
  }

  private static Bytes body(RelayEnvelope envelope) {
    return new CanonicalWriter(64).raw(envelope.header()).raw(envelope.payload()).toBytes();
  }

  private static Bytes body(ErasureCodedPiece piece) {
    OutgoingFrame frame = piece.outgoing();
    ByteBuffer body = ByteBuffer.allocate(frame.prefix().length() + frame.payload().remaining());
    return Bytes.wrap(body.put(frame.prefix().asReadOnlyBuffer()).put(frame.payload()).array());
  }

  /** Calls the private decoder, because {@link AddressFile#read} only logs a rejection's reason. */
  private static AddressFile.Content content(Bytes file) throws DecodeException {
    try {
      Method decode = AddressFile.class.getDeclaredMethod("decode", Bytes.class);
      decode.setAccessible(true);
      return (AddressFile.Content) decode.invoke(null, file);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof DecodeException rejection) {
        throw rejection;
      }
      throw new IllegalStateException(e);
    }
  }

  private static Bytes file(AddressFile.Content content) {
    try {
      Path file = Files.createTempFile("peers", null);
      try {
        AddressFile.write(file, content);
        return Bytes.wrap(Files.readAllBytes(file));
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Inputs to begin with. Each must decode to the value that it was made from. */
  public static Map<String, byte[]> seeds() {
    PeerId a = Samples.KEYS.get(0).publicKey().toPeerId();
    PeerId b = Samples.KEYS.get(1).publicKey().toPeerId();
    Signature signature = new Signature(Bytes.ofHex("dead"));
    Endpoint named = new Endpoint("node1.example", 50_100);
    Hello control =
        new Hello(Samples.hash(1), a, signature, MeshTrafficLane.CONTROL, Optional.empty());
    Hello bulk = new Hello(Samples.hash(1), a, signature, MeshTrafficLane.BULK, Optional.of(b));
    Set<Topic> topics = Set.of(new Topic("a"), new Topic("b.c-1"));
    AddressRecord record =
        new AddressRecord(a, 7, true, List.of(new Endpoint("::1", 1), named), signature);
    AddressFile.Content content =
        new AddressFile.Content(
            named, List.of(record, new AddressRecord(b, 0, false, List.of(), signature)));
    BroadcastManifest manifest =
        new BroadcastManifest(
            -3, 1 << 20, List.of(a, b), List.of(Samples.hash(2), Samples.hash(3)));
    ErasureCodedPiece piece = new ErasureCodedPiece(a, -3, Bytes.ofHex("010203"));
    DiffieHellmanCertificate certificate =
        new DiffieHellmanCertificate(Samples.hash(4), Bytes.ofHex("3059"), signature);
    RelayEnvelope greeting = new RelayEnvelope.Greeting(true, Samples.hash(5), certificate);
    RelayEnvelope sealed =
        new RelayEnvelope.Sealed(RelayEnvelope.Kind.BULK, 9, Samples.hash(6), piece.data());
    RelayFrameBody relayBody = new RelayFrameBody(b, body(sealed));
    RelayPathAck report = new RelayPathAck(true, false, 30, 27, 5, 2, 1, topics);

    Map<String, byte[]> seeds = new LinkedHashMap<>();
    seeds.put("hello-control", seed(HELLO, control, control.encoded()));
    seeds.put("hello-bulk", seed(HELLO, bulk, bulk.encoded()));
    seeds.put("topics", seed(TOPICS, topics, sorted(topics)));
    seeds.put("record", seed(RECORD, record, record.encoded()));
    seeds.put("file", seed(FILE, content, file(content)));
    seeds.put("manifest", seed(MANIFEST, manifest, manifest.encoded()));
    seeds.put("piece", seed(PIECE, piece, body(piece)));
    seeds.put("addressed", seed(ADDRESSED, relayBody, body(relayBody)));
    seeds.put("greeting", seed(ENVELOPE, greeting, body(greeting)));
    seeds.put("sealed", seed(ENVELOPE, sealed, body(sealed)));
    seeds.put("report", seed(REPORT, report, sorted(report)));
    return seeds;
  }

  private static byte[] seed(int selector, Object value, Bytes encoded) {
    byte[] seed = Samples.selected(selector, encoded);
    Laws.require(decoded(seed).equals(Optional.of(value)), "not read as written: " + value);
    return seed;
  }
}

package io.hotshot4j.transport.tcp.internal.wire;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.transport.PeerId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Numbers of the wire format. A frame is {@code length u32 | type u8 | body}. */
public final class MeshWireFormat {
  public static final int VERSION = 2;

  /** The lowest version that is still spoken. */
  public static final int MIN_VERSION = 2;

  public static final int HELLO = 1;
  public static final int CLOSE = 2;
  public static final int PING = 3;
  public static final int TOPICS = 4;
  public static final int ADDRESS = 5;
  public static final int ADDRESS_REQUEST = 6;
  public static final int DATA = 7;
  public static final int MANIFEST = 8;
  public static final int PIECE = 9;
  public static final int WHOLE_REQUEST = 10;
  public static final int RELAY = 11;
  public static final int RELAYED = 12;

  /** The size of a frame's header: the length field and the type. */
  public static final int HEADER_BYTES = 5;

  /** The limit of the length field before the peer is identified. */
  public static final int HELLO_BYTES = 1 << 10;

  /** The longest payload on the control connection. */
  public static final int CONTROL_BYTES = 16 << 10;

  /** The bytes that the length field may count in addition to a payload. */
  public static final int PREFIX_BYTES = 128;

  private MeshWireFormat() {}

  /** Returns a whole frame. */
  public static ByteBuf frame(int type, Bytes body) {
    return Unpooled.buffer(HEADER_BYTES + body.length())
        .writeInt(1 + body.length())
        .writeByte(type)
        .writeBytes(body.toByteArray());
  }

  public static Bytes bytesOf(PeerId peer) {
    return Bytes.wrap(peer.toByteArray());
  }

  public static PeerId readPeer(CanonicalReader reader) throws DecodeException {
    Bytes key = reader.bytes(PeerId.MAX_LENGTH, "length of a key");
    if (key.isEmpty()) {
      throw new DecodeException("a key is empty");
    }
    return PeerId.of(key.toByteArray());
  }

  public static Signature readSignature(CanonicalReader reader) throws DecodeException {
    Bytes signature = reader.bytes(Signature.MAX_LENGTH, "length of a signature");
    if (signature.isEmpty()) {
      throw new DecodeException("a signature is empty");
    }
    return new Signature(Bytes.wrap(signature.toByteArray()));
  }

  /** Returns text from a peer in a form that is safe to log. */
  public static String printable(Bytes text) {
    return text.slice(0, Math.min(text.length(), 200)).utf8().replaceAll("[^ -~]", "?");
  }
}

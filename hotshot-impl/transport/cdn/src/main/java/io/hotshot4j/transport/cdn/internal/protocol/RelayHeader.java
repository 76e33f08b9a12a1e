package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.PeerId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

/**
 * The front of a relayed frame: {@code [u8 n][sender][u8 n][peer or topic]}, then the payload. The
 * sender writes its own key and the server checks it, so the very bytes that came in go out to
 * every receiver.
 *
 * @param senderAt index of the sender's key
 * @param senderLength its length
 * @param targetAt index of the receiving peer's key or of the topic's name
 * @param targetLength its length
 * @param payloadAt index of the payload
 * @param payloadLength its length
 */
public record RelayHeader(
    int senderAt,
    int senderLength,
    int targetAt,
    int targetLength,
    int payloadAt,
    int payloadLength) {
  public static final int MAX_BYTES = CdnWireFormat.LENGTH_BYTES + 1 + 2 * (1 + PeerId.MAX_LENGTH);

  /**
   * Parses the header of a whole frame without moving its reader index. Rejects a payload longer
   * than {@code maxPayload}.
   */
  public static RelayHeader of(ByteBuf frame, int maxPayload) throws DecodeException {
    int senderAt = frame.readerIndex() + CdnWireFormat.LENGTH_BYTES + 2;
    int senderLength = part(frame, senderAt - 1);
    int targetAt = senderAt + senderLength + 1;
    int targetLength = part(frame, targetAt - 1);
    int payloadAt = targetAt + targetLength;
    int payloadLength = frame.writerIndex() - payloadAt;
    if (payloadLength > maxPayload) {
      throw new DecodeException(
          "a payload of " + payloadLength + " bytes exceeds the limit of " + maxPayload);
    }
    return new RelayHeader(
        senderAt, senderLength, targetAt, targetLength, payloadAt, payloadLength);
  }

  private static int part(ByteBuf frame, int at) throws DecodeException {
    int length = at < frame.writerIndex() ? frame.getUnsignedByte(at) : 0;
    if (length < 1 || length > PeerId.MAX_LENGTH || at + 1 + length > frame.writerIndex()) {
      throw new DecodeException("malformed header in a relayed frame");
    }
    return length;
  }

  public PeerId sender(ByteBuf frame) {
    return PeerId.of(ByteBufUtil.getBytes(frame, senderAt, senderLength));
  }

  /** Whether the sender has this key. */
  public boolean isFrom(byte[] key, ByteBuf frame) {
    if (senderLength != key.length) {
      return false;
    }
    for (int i = 0; i < key.length; i++) {
      if (frame.getByte(senderAt + i) != key[i]) {
        return false;
      }
    }
    return true;
  }

  public PeerId target(ByteBuf frame) {
    return PeerId.of(ByteBufUtil.getBytes(frame, targetAt, targetLength));
  }

  /** Returns the length in bytes of a whole frame with this sender, target and payload length. */
  public static int frameLength(byte[] sender, byte[] target, int payloadLength) {
    return CdnWireFormat.LENGTH_BYTES + 1 + 1 + sender.length + 1 + target.length + payloadLength;
  }

  /** Appends everything in front of the payload. */
  public static void write(ByteBuf out, int type, byte[] sender, byte[] target, int payloadLength) {
    out.writeInt(frameLength(sender, target, payloadLength) - CdnWireFormat.LENGTH_BYTES);
    out.writeByte(type);
    out.writeByte(sender.length).writeBytes(sender);
    out.writeByte(target.length).writeBytes(target);
  }
}

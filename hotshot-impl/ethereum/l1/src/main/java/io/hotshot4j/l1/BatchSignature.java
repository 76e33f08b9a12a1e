package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import java.nio.ByteBuffer;

/**
 * A committee member's signature on the hash of an {@link L1Batch}. Its wire format is {@code 0xE7
 * | key | L1 number i64 | hash | signature}.
 */
record BatchSignature(PublicKey signer, long number, Hash batch, Signature signature) {
  static final int MARK = 0xE7;

  private static final int KEY_BYTES = 32;
  private static final int BYTES =
      1 + KEY_BYTES + Long.BYTES + Hash.LENGTH + L1Entry.SIGNATURE_BYTES;

  ByteBuffer toFrame() {
    CanonicalWriter writer = new CanonicalWriter(BYTES).u8(MARK).raw(signer.encoded());
    return writer.i64(number).hash(batch).raw(signature.encoded()).toBytes().toFrame();
  }

  /** Decodes a frame. It copies the bytes, so as not to retain a buffer that may be much larger. */
  static BatchSignature of(ByteBuffer frame) throws DecodeException {
    if (frame.remaining() != BYTES) {
      throw new DecodeException("the frame of a signature has " + BYTES + " bytes");
    }
    byte[] copy = new byte[BYTES];
    frame.get(frame.position(), copy);
    CanonicalReader reader = new CanonicalReader(Bytes.wrap(copy, 1, BYTES - 1));
    return new BatchSignature(
        new PublicKey(reader.raw(KEY_BYTES)),
        Fields.number(reader, "the L1 block's number"),
        reader.hash(),
        new Signature(reader.raw(L1Entry.SIGNATURE_BYTES)));
  }
}

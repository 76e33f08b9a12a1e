package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.runtime.internal.wire.FormatVersionReader;

/** The stored form of a commit proof. */
public final class ProofRecord {
  private static final int VERSION = 1;

  private ProofRecord() {}

  /** Encodes a proof for storage. */
  public static Bytes encode(CommitProof proof) {
    return proof.write(new CanonicalWriter(1024).u8(VERSION)).toBytes();
  }

  /** Decodes the result of {@link #encode}. */
  public static CommitProof decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    FormatVersionReader.read(reader, "proof record", VERSION);
    CommitProof proof = CommitProof.read(reader);
    reader.end();
    return proof;
  }
}

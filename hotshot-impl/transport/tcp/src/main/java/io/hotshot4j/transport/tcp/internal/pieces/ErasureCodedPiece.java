package io.hotshot4j.transport.tcp.internal.pieces;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;

/**
 * One erasure-coded piece of a large broadcast. It is the recipient's own piece if it comes from
 * the origin, and otherwise its sender's piece.
 */
record ErasureCodedPiece(PeerId origin, long id, Bytes data) {
  OutgoingFrame outgoing() {
    Bytes prefix = new CanonicalWriter(48).bytes(MeshWireFormat.bytesOf(origin)).i64(id).toBytes();
    return new OutgoingFrame(MeshWireFormat.PIECE, prefix, data.asReadOnlyBuffer());
  }

  static ErasureCodedPiece decode(Bytes body) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(body);
    return new ErasureCodedPiece(
        MeshWireFormat.readPeer(reader), reader.i64(), reader.raw(reader.remaining()));
  }
}

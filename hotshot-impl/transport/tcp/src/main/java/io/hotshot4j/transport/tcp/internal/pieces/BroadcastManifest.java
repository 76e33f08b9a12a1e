package io.hotshot4j.transport.tcp.internal.pieces;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.vid.ReedSolomon;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Assigns the pieces of a large broadcast to recipients. The origin sends it to each directly.
 *
 * @param id distinguishes the broadcasts of one origin
 * @param length of the whole frame
 * @param recipients in the order of their pieces
 * @param hashes of the pieces
 */
record BroadcastManifest(long id, int length, List<PeerId> recipients, List<Hash> hashes) {
  /** The encoded size of one recipient with a key of 32 bytes. */
  static final int ENTRY_BYTES = 68;

  /** Returns how many pieces restore a frame: a third of the recipients may withhold theirs. */
  static int needed(int recipients) {
    return recipients - recipients / 3;
  }

  int needed() {
    return needed(recipients.size());
  }

  boolean matches(int index, Bytes piece) {
    return piece.length() == ReedSolomon.shareLength(length, needed(), recipients.size())
        && Sha256.hash(piece).equals(hashes.get(index));
  }

  Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(16 + ENTRY_BYTES * recipients.size());
    writer.i64(id).i32(length).i32(recipients.size());
    for (int i = 0; i < recipients.size(); i++) {
      writer.bytes(MeshWireFormat.bytesOf(recipients.get(i))).hash(hashes.get(i));
    }
    return writer.toBytes();
  }

  static BroadcastManifest decode(Bytes body, int longestFrame) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(body);
    long id = reader.i64();
    int length = reader.count(longestFrame, "length of a frame");
    List<PeerId> recipients = new ArrayList<>();
    List<Hash> hashes = new ArrayList<>();
    for (int left = reader.count(Committee.MAX_MEMBERS, "number of pieces"); left > 0; left--) {
      recipients.add(MeshWireFormat.readPeer(reader));
      hashes.add(reader.hash());
    }
    reader.end();
    // Find duplicate recipients with a TreeSet: the sender chooses the keys, and could make them
    // collide in a hash set.
    if (length <= MeshWireFormat.CONTROL_BYTES
        || new TreeSet<>(recipients).size() < recipients.size()) {
      throw new DecodeException("a manifest is for a small frame, or repeats a recipient");
    }
    return new BroadcastManifest(id, length, recipients, hashes);
  }
}

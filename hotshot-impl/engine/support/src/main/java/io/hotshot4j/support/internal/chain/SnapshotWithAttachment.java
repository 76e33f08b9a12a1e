package io.hotshot4j.support.internal.chain;

import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.Optional;

/**
 * A streamed snapshot with data that the state commitment does not cover. The engine stores and
 * sends this attachment unverified, so the application that restores it must verify it.
 */
public interface SnapshotWithAttachment extends SnapshotChunks {
  /** The maximum size of an attachment. */
  int MAX_BYTES = 16 << 20;

  /** Returns the attachment. Must be called before a chunk is read. */
  Bytes attachment();

  /** Returns chunks with an attachment. */
  static SnapshotChunks attach(Bytes attachment, SnapshotChunks chunks) {
    return attachment.isEmpty()
        ? chunks
        : new SnapshotWithAttachment() {
          private volatile boolean isTaken;

          @Override
          public Bytes attachment() {
            isTaken = true;
            return attachment;
          }

          @Override
          public Optional<Bytes> next() throws IOException {
            // Fail if nobody has read the attachment, as when a wrapper hides it. The snapshot
            // would lack the membership state in the attachment, and the node would then prune the
            // blocks from which that state could be rebuilt.
            if (!isTaken) {
              throw new IOException(
                  "the members' state in the snapshot would be lost: add Members after any extension that wraps its chunks");
            }
            return chunks.next();
          }

          @Override
          public void close() {
            chunks.close();
          }
        };
  }

  /** Returns the attachment of a snapshot's chunks, or empty bytes if they have none. */
  static Bytes of(SnapshotChunks chunks) {
    return chunks instanceof SnapshotWithAttachment attached ? attached.attachment() : Bytes.EMPTY;
  }
}

package io.hotshot4j.support.internal.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SnapshotWithAttachmentTest {
  private static final Bytes ATTACHMENT = Bytes.ofUtf8("members");
  private static final Optional<Bytes> CHUNK = Optional.of(Bytes.ofUtf8("state"));

  private final SnapshotChunks attached = SnapshotWithAttachment.attach(ATTACHMENT, () -> CHUNK);

  @Test
  void chunksFollowTheAttachment() throws IOException {
    assertEquals(ATTACHMENT, SnapshotWithAttachment.of(attached));
    assertEquals(CHUNK, attached.next());
    assertEquals(CHUNK, SnapshotWithAttachment.attach(Bytes.EMPTY, () -> CHUNK).next());
  }

  @Test
  void aWrapperThatHidesTheAttachmentGetsNoChunk() {
    SnapshotChunks wrapper = attached::next;
    assertEquals(Bytes.EMPTY, SnapshotWithAttachment.of(wrapper));
    String message = String.valueOf(assertThrows(IOException.class, wrapper::next).getMessage());
    assertTrue(message.contains("add Members after"), message);
  }
}

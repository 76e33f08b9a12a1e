package io.hotshot4j.runtime.internal.verify;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.runtime.internal.wire.Samples;
import io.hotshot4j.transport.PeerId;
import org.junit.jupiter.api.Test;

class PendingRequestsTest {
  private static final PeerId PEER = PeerId.of(new byte[] {1});
  private static final Block BLOCK = Samples.BLOCK;

  private final PendingRequests pendingRequests = new PendingRequests();
  private final BlockResponse answer = new BlockResponse(BLOCK, Samples.QC, Bytes.EMPTY);

  /** A peer that repeats its answers must not fill the memory with them. */
  @Test
  void aRequestAdmitsOneVerifiedAnswer() {
    assertFalse(pendingRequests.admits(PEER, answer));
    pendingRequests.onRequest(PEER, new BlockRequest(BLOCK.commitment(), true));
    assertTrue(pendingRequests.admits(PEER, answer));
    assertTrue(pendingRequests.admits(PEER, answer), "the first copy may have been a bad one");
    pendingRequests.answered(PEER, answer);
    assertFalse(pendingRequests.admits(PEER, answer));
    pendingRequests.onRequest(PEER, new BlockRequest(BLOCK.commitment(), true));
    assertTrue(pendingRequests.admits(PEER, answer));
  }

  @Test
  void theAnswerForABlockAloneLeavesTheRequestForItsPayloadOpen() {
    var whole = new BlockResponse(BLOCK, Samples.QC, Bytes.ofHex("01"));
    pendingRequests.onRequest(PEER, new BlockRequest(BLOCK.commitment(), false));
    pendingRequests.onRequest(PEER, new BlockRequest(BLOCK.commitment(), true));
    pendingRequests.answered(PEER, answer);
    assertTrue(pendingRequests.admits(PEER, whole));
    pendingRequests.answered(PEER, whole);
    assertFalse(pendingRequests.admits(PEER, whole));
  }

  /** One that has the block without its payload must not spoil the answer of one that has it. */
  @Test
  void whoeverIsAskedMayAnswer() {
    PeerId other = PeerId.of(new byte[] {2});
    pendingRequests.onRequest(PEER, new BlockRequest(BLOCK.commitment(), true));
    assertFalse(pendingRequests.admits(other, answer), "nobody has asked it");
    pendingRequests.onRequest(other, new BlockRequest(BLOCK.commitment(), true));
    pendingRequests.answered(other, answer);
    assertTrue(pendingRequests.admits(PEER, answer));
  }
}

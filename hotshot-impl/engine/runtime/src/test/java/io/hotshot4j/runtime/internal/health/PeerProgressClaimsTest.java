package io.hotshot4j.runtime.internal.health;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.runtime.internal.wire.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerProgressClaimsTest {
  @Test
  void aCommitVoteShowsThatItsSenderHasLeftTheView() {
    PublicKey self = new PublicKey(Bytes.ofUtf8("self"));
    PublicKey peer = new PublicKey(Bytes.ofUtf8("peer"));
    var positions = new PeerProgressClaims(Committee.ofEqualStake(List.of(self, peer)), self);
    View view = new View(7);
    positions.onMessage(
        peer.toPeerId(), new CommitVote(view, Epoch.FIRST, Samples.hash(1), 1, Samples.SIGNATURE));
    assertFalse(positions.areCoveredBy(view, BlockHeight.GENESIS));
    assertTrue(positions.areCoveredBy(view.next(), BlockHeight.GENESIS));
  }

  @Test
  void aVoteCorrectsAnExaggeratedClaimButDoesNotRaiseOne() {
    PublicKey self = new PublicKey(Bytes.ofUtf8("self"));
    PublicKey peer = new PublicKey(Bytes.ofUtf8("peer"));
    var positions = new PeerProgressClaims(Committee.ofEqualStake(List.of(self, peer)), self);
    for (long view : new long[] {1L << 35, 7, 20}) {
      positions.onMessage(
          peer.toPeerId(),
          new Vote(new View(view), Epoch.FIRST, Samples.hash(1), 1, Samples.SIGNATURE));
    }
    assertFalse(positions.areCoveredBy(new View(6), BlockHeight.GENESIS));
    assertTrue(positions.areCoveredBy(new View(7), BlockHeight.GENESIS));
  }
}

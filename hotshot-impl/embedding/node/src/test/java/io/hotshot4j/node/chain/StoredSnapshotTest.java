package io.hotshot4j.node.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A chain file's snapshot is decoded before anything has verified it. */
class StoredSnapshotTest {
  @Test
  void aSnapshotAtTheHighestHeightIsRefused() {
    assertEquals(
        View.MAX_VALUE,
        StoredSnapshot.of(snapshotAt(View.MAX_VALUE - 1)).block().height().next().value());
    Bytes highest = snapshotAt(View.MAX_VALUE);
    String message =
        String.valueOf(
            assertThrows(NodeException.class, () -> StoredSnapshot.of(highest)).getMessage());
    assertTrue(message.contains("no block can follow its height"), message);
  }

  private static Bytes snapshotAt(long height) {
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("member")))));
    Leaf first = genesis.block().leaf();
    Leaf leaf =
        new Leaf(
            new View(height),
            first.epoch(),
            new BlockHeight(height),
            first.parent(),
            first.header());
    CommitProof proof = new CommitProof(List.of(leaf), leaf, genesis.quorumCertificate());
    Block block = new Block(leaf, genesis.header());
    return SnapshotWithBlockRecord.of(block, proof, Bytes.EMPTY, Bytes.EMPTY).encoded();
  }
}

package io.hotshot4j.examples.evmnode.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.View;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockRouteTest {
  @Test
  void aCommitCertificateIsNamedWithTheViewOfItsOwnBlock() {
    Leaf leaf = new Leaf(new View(9), Epoch.FIRST, new BlockHeight(7), Hash.ZERO, Hash.ZERO);
    CommitCertificate commits =
        new CommitCertificate(
            leaf.commitment(), leaf.view(), leaf.epoch(), SignerSet.of(0, 1, 3), Bytes.EMPTY);
    assertEquals(
        new BlockRoute.Finality("commit", 7, 9, List.of(0, 1, 3)),
        BlockRoute.Finality.of(CommitProof.of(List.of(leaf), commits)));
  }
}

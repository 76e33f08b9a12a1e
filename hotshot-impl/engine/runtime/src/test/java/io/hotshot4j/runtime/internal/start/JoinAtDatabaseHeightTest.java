package io.hotshot4j.runtime.internal.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.wire.Samples;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class JoinAtDatabaseHeightTest {
  private static Leaf leaf(long height) {
    Leaf like = Samples.BLOCK.leaf();
    return new Leaf(
        like.view(), like.epoch(), new BlockHeight(height), like.parent(), like.header());
  }

  private static CommitProof proof(long from, int length) {
    List<Leaf> path = LongStream.range(from, from + length).mapToObj(it -> leaf(it)).toList();
    QuorumCertificate any = Samples.QC;
    return new CommitProof(path, leaf(from + length), any);
  }

  /** Only the first block may be confirmed, and the second may be on another branch. */
  @Test
  void aBlockGetsNoProofThatIsAboutTheUnconfirmedRestOfItsRange() {
    List<RangeResponse.Entry> entries =
        LongStream.of(1, 2)
            .mapToObj(it -> new Block(leaf(it), Samples.BLOCK.header()))
            .map(block -> new RangeResponse.Entry(block, Bytes.EMPTY))
            .toList();
    var padded = Optional.of(proof(2, CommitProof.MAX_PATH));
    var range = new RangeResponse(new BlockHeight(2), entries, padded);
    CommitProof trusted = proof(1_000, 1);
    assertEquals(trusted, JoinAtDatabaseHeight.decided(range, 0, trusted).proof());
  }
}

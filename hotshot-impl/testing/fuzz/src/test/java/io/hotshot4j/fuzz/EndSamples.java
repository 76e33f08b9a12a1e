package io.hotshot4j.fuzz;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import java.util.List;
import java.util.function.UnaryOperator;

/** Well-formed values from the end of an epoch. */
public final class EndSamples {
  /** An end with two closing leaves, which is valid except for its signatures. */
  public static final EpochEnd END = end(1, UnaryOperator.identity());

  /** The same for an end that raises the limits. */
  public static final EpochEnd RAISE =
      end(SigningDomain.LIMITS_VERSION, next -> next.raisingTo(new BlockLimits(8 << 20, 20_000)));

  private EndSamples() {}

  private static EpochEnd end(int version, UnaryOperator<NextEpoch> limits) {
    Committee next = Committee.ofEqualStake(Ed25519.publicKeys(Samples.KEYS.subList(1, 4)));
    BlockHeader header = Samples.BLOCK.header().ending(limits.apply(NextEpoch.of(version, next)));
    Block last = Block.extending(Samples.BLOCK.leaf(), new View(8), Epoch.FIRST, header);
    Leaf first = closing(last.leaf(), 10);
    Leaf second = closing(first, 11);
    return new EpochEnd(
        last,
        List.of(first, second),
        new QuorumCertificate(
            second.commitment(),
            second.view(),
            Epoch.FIRST,
            Samples.QC.signers(),
            Samples.QC.proof()));
  }

  private static Leaf closing(Leaf parent, long view) {
    return Block.extending(parent, new View(view), Epoch.FIRST, BlockHeader.closing()).leaf();
  }
}

package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What the engines of one test know together: the members, and the leaves of all blocks. */
final class KitChain {
  private static final Bytes SIGNATURE = Bytes.ofUtf8("s");

  private final Map<Hash, Leaf> leaves = new ConcurrentHashMap<>();
  private final EpochHistory epochs =
      new Epochs(
              ApplicationDriver.GENESIS,
              new SignatureList(1, (key, message, signature) -> signature.equals(SIGNATURE)))
          .withParents(child -> Optional.ofNullable(leaves.get(child.parent())));

  private record Stamp(
      long timestampMillis,
      Proposer proposer,
      Optional<NextEpoch> end,
      List<Proposer> missedLeaders,
      Optional<QuorumCertificate> certificate,
      Optional<List<Payload>> undecided)
      implements BlockStamp {}

  /** Gives an application the proposers and epochs, as a node does before any other call. */
  <A extends Application> A scheduled(A application) {
    application.setProposerSchedule(epochs);
    application.setEpochHistory(epochs);
    return application;
  }

  void add(Leaf leaf) {
    leaves.put(leaf.commitment(), leaf);
  }

  BlockStamp stamp(
      BuildContext block, long timestampMillis, Optional<NextEpoch> end, List<Payload> undecided) {
    Leaf parent = block.parent().leaf();
    add(parent);
    var certificate =
        new QuorumCertificate(
            parent.commitment(),
            parent.view(),
            Epoch.FIRST,
            SignerSet.of(0, 1, 2),
            Bytes.ofUtf8(SIGNATURE.utf8().repeat(3)));
    return new Stamp(
        timestampMillis,
        epochs.latest().leader(block.view()),
        end,
        epochs.latest().missedLeaders(parent.view(), block.view()),
        Optional.of(certificate).filter(any -> parent.view().isAfter(View.GENESIS)),
        Optional.of(undecided));
  }
}

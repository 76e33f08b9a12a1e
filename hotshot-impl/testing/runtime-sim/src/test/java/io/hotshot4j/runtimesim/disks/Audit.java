package io.hotshot4j.runtimesim.disks;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.kit.Universe;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The application of all nodes. It checks that no height is reused, and no key votes twice. */
final class Audit implements Application {
  private final Universe universe;
  private final TreeMap<Long, Hash> chain = new TreeMap<>();
  private final Set<Transaction> decided = new HashSet<>();
  private final Map<List<?>, Bytes> votes = new HashMap<>();

  Audit(Universe universe) {
    this.universe = universe;
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    Hash leaf = block.block().commitment();
    if (!chain.computeIfAbsent(block.height().value(), _ -> leaf).equals(leaf)) {
      universe.found("second chain", "height " + block.height() + " has another block", null);
    }
    decided.addAll(block.transactions());
    return CompletableFuture.completedStage(null);
  }

  /** The operator has consented to the loss of all blocks above a height. */
  void giveUpAbove(long height) {
    chain.tailMap(height, false).clear();
  }

  boolean isDecided(Transaction transaction) {
    return decided.contains(transaction);
  }

  Signer watching(Signer signer) {
    return new Signer() {
      @Override
      public PublicKey publicKey() {
        return signer.publicKey();
      }

      @Override
      public CompletionStage<Signature> sign(Statement it) {
        if (it.type() == StatementType.VOTE
            && !votes
                .computeIfAbsent(List.of(publicKey(), it.view()), _ -> it.body())
                .equals(it.body())) {
          universe.found("second vote", publicKey() + " votes twice in view " + it.view(), null);
        }
        return signer.sign(it);
      }
    };
  }
}

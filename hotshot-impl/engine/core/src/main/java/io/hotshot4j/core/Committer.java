package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.tree.Entry;
import io.hotshot4j.core.tree.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;

/**
 * Decides blocks. A leaf is final once its child in the very next view is certified, or once it has
 * a commit certificate.
 */
final class Committer {
  private static final Comparator<CommitProof> HIGHEST_FIRST =
      Comparator.comparing((CommitProof proof) -> proof.subject().height()).reversed();

  private final ReplicaState state;
  private final BlockSynchronizer synchronizer;
  private final CatchUp catchUp;
  private final CommitVoteHandler commitVotes;
  private final QuorumCertificateHandler certifier;

  Committer(
      ReplicaState state,
      BlockSynchronizer synchronizer,
      CatchUp catchUp,
      CommitVoteHandler commitVotes,
      QuorumCertificateHandler certifier) {
    this.commitVotes = commitVotes;
    this.certifier = certifier;
    this.catchUp = catchUp;
    this.state = state;
    this.synchronizer = synchronizer;
  }

  /** Decides the highest block that is final and complete, with its ancestors, oldest first. */
  void decideWhatCanBe() {
    state.forkDetector.check();
    state.storeCertified();
    if (state.ending.isKnown()) {
      decideEnd();
      return;
    }
    List<CommitProof> proofs = directProofs();
    proofs.sort(HIGHEST_FIRST);
    long highestPossible = Long.MAX_VALUE;
    for (CommitProof proof : proofs) {
      Entry top = state.tree.find(proof.subject().commitment()).orElseThrow();
      if (top.block().height().value() > highestPossible) {
        // This block waits for the same missing block or payload as a higher one. A node that is
        // far behind has thousands of such proofs, so their paths are not walked.
        continue;
      }
      Path way = state.tree.pathTo(top);
      if (way instanceof Path.Missing missing) {
        highestPossible = missing.height().value();
      }
      List<Entry> path = synchronizer.pathIfKnown(top);
      if (path.isEmpty()) {
        continue;
      }
      List<Block> chain = path.stream().map(Entry::block).toList();
      checkNoneBeside(chain, proofs);
      if (state.ending.isReachedBy(chain, proof.child())) {
        state.ending.learn(chain, proof.child(), proof.childQc());
        decideEnd();
        return;
      }
      if (synchronizer.holdsPayloads(path)) {
        emitDecide(chain, List.of(), proof.child(), proof.childQc());
        return;
      }
      Entry lacking = path.stream().filter(entry -> !entry.payloadHeld()).findFirst().orElseThrow();
      highestPossible = lacking.block().height().value() - 1;
    }
  }

  /** Decides the blocks up to the end of the epoch, once they are all here. */
  private void decideEnd() {
    if (state.ending.isComplete()) {
      return;
    }
    EpochEnd end = state.ending.end().orElseThrow();
    Optional<Entry> last = state.tree.find(end.block().commitment());
    if (last.isEmpty() && end.block().view().isAfter(state.tree.decided().view())) {
      synchronizer.wantEnd(end.block());
      return;
    }
    if (last.isEmpty() || state.tree.pathTo(last.get()) instanceof Path.Abandoned) {
      throw state.forkDetector.fork(
          end.block() + " ends the epoch but does not descend from " + state.tree.decided());
    }
    List<Entry> path = synchronizer.pathIfKnown(last.get());
    if (!path.isEmpty() && synchronizer.holdsPayloads(path)) {
      List<Block> chain = path.stream().map(Entry::block).toList();
      checkNoneBeside(chain, directProofs());
      path.stream().filter(entry -> !entry.isStored()).forEach(state::store);
      List<Leaf> closing = end.closing();
      int child = closing.size() - 1;
      emitDecide(chain, closing.subList(0, child), closing.get(child), end.certificate());
    }
  }

  /**
   * Returns the proofs of all undecided blocks that are final, either by a certified child in the
   * next view or by a commit certificate.
   */
  private List<CommitProof> directProofs() {
    List<Entry> children =
        state.tree.entries(
            each -> each.certificate().isPresent() && parentItDecides(each).isPresent());
    if (children.isEmpty() && commitVotes.certificates().isEmpty()) {
      return Collections.emptyList(); // The common case.
    }
    List<CommitProof> proofs = new ArrayList<>(2);
    for (Entry child : children) {
      Leaf parent = parentItDecides(child).orElseThrow().block().leaf();
      proofs.add(
          new CommitProof(
              List.of(parent), child.block().leaf(), child.certificate().orElseThrow()));
    }
    for (CommitCertificate commits : commitVotes.certificates()) {
      state.forkDetector.compare(commits);
      // Wait for the block's QC, without which this replica could not enter the next view.
      state
          .tree
          .find(commits.leaf())
          .filter(
              entry -> entry.certificate().isPresent() && !state.ending.closesAfter(entry.block()))
          .map(entry -> CommitProof.of(List.of(entry.block().leaf()), commits))
          .filter(CommitProof::isLinked)
          .ifPresent(proofs::add);
    }
    return proofs;
  }

  /**
   * Stops the replica if one of these proofs is for a block that conflicts with a final chain. That
   * block may still be waiting for its payload, and deciding the chain would evict it.
   */
  private void checkNoneBeside(List<Block> chain, List<CommitProof> proofs) {
    for (CommitProof proof : proofs) {
      Block block = state.tree.block(proof.subject().commitment()).orElseThrow();
      if (isBeside(chain, block)) {
        throw state.forkDetector.fork(
            block + " is decided but conflicts with " + chain.getLast() + ", which is also decided",
            proofs);
      }
    }
  }

  /**
   * Stops the replica if a chain that arrived with a commit proof, or that proof's certificate,
   * conflicts with the known final blocks or certificates.
   */
  private void checkNoneBeside(List<Block> chain, CommitProof proof) {
    proof.quorumCertificate().ifPresent(state.forkDetector::onCertificate);
    proof.commitCertificate().ifPresent(state.forkDetector::compare);
    proof.commitCertificate().ifPresent(state.own::check);
    checkNoneBeside(chain, directProofs());
  }

  /**
   * Returns whether a block conflicts with a chain: the chain has another block at its height, or
   * ends at a lower height in the same view or a later one.
   */
  private static boolean isBeside(List<Block> chain, Block block) {
    long index = block.height().value() - chain.getFirst().height().value();
    if (index >= chain.size()) {
      return !block.view().isAfter(chain.getLast().view());
    }
    return index >= 0 && !chain.get((int) index).commitment().equals(block.commitment());
  }

  private Optional<Entry> parentItDecides(Entry child) {
    return state
        .tree
        .find(child.block().leaf().parent())
        .filter(parent ->
            state.config.rules().commit().decides(parent.block().leaf(), child.block().leaf()));
  }

  /** Processes a verified range, and has the replica learn the certificate of its proof. */
  void onRange(Input.Received input, RangeResponse range) {
    if (state.ending.excludes(range) || catchUp.isEarly(input, range)) {
      return;
    }
    BlockHeight before = state.tree.decided().height();
    decideRange(range);
    range.proof().flatMap(CommitProof::quorumCertificate).ifPresent(certifier::learn);
    catchUp.onRange(input.message().from(), range, state.tree.decided().height().isAfter(before));
  }

  /**
   * Decides the new blocks of a verified range. Stops the replica if the range conflicts with the
   * last decided block.
   */
  private void decideRange(RangeResponse response) {
    BlockHeight decided = state.tree.decided().height();
    List<Block> blocks = new ArrayList<>();
    for (RangeResponse.Entry entry : response.blocks()) {
      Block block = entry.block();
      if (block.height().equals(decided)
          && !block.commitment().equals(state.tree.decided().commitment())) {
        throw state.forkDetector.fork(
            "a commit proof conflicts with decided block " + decided + ": " + block);
      }
      if (block.height().isAfter(decided)) {
        blocks.add(block);
      }
    }
    if (blocks.isEmpty() || blocks.getFirst().height().value() != decided.value() + 1) {
      return;
    }
    if (!blocks.getFirst().leaf().parent().equals(state.tree.decided().commitment())) {
      throw state.forkDetector.fork(
          blocks.getFirst() + " has a commit proof but does not extend " + state.tree.decided());
    }
    CommitProof proof = response.proof().orElseThrow();
    checkNoneBeside(blocks, proof);
    state.ending.onFinal(blocks.getLast(), proof);
    for (Block block : blocks) {
      Optional<Entry> known = state.tree.find(block.commitment());
      if (known.filter(Entry::isStored).isEmpty()) {
        state.emit(new Effect.StoreBlock(block, known.map(Entry::justify), !state.dispersed()));
      }
    }
    List<Leaf> beyond = proof.path().subList(1, proof.path().size());
    emitDecide(blocks, beyond, proof.child(), proof.childQc());
  }

  private void emitDecide(
      List<Block> path, List<Leaf> beyond, Leaf child, QuorumCertificate childQc) {
    List<Effect.Decided> decided = proven(path, beyond, child, childQc);
    state.emit(new Effect.Decide(decided));
    Effect.Decided last = decided.getLast();
    settle(last.block(), last.proof());
  }

  /**
   * Continues from a later block whose state the application has restored, as if this replica had
   * decided all blocks up to it.
   */
  void goOnFrom(Block block, CommitProof proof) {
    Block decided = state.tree.decided();
    if (!block.height().isAfter(decided.height())) {
      return;
    }
    if (!block.view().isAfter(decided.view())) {
      throw state.forkDetector.fork(
          block + " has a commit proof but cannot descend from " + decided);
    }
    checkNoneBeside(List.of(block), proof);
    state.ending.onFinal(block, proof);
    settle(block, proof);
  }

  private void settle(Block last, CommitProof proof) {
    state.tree.decide(last, proof.directlyDecided().view());
    state.forkDetector.onDecided(proof);
    state.forkDetector.check();
    state.pacemaker.decided();
    boolean byCommitVotes = proof.commitCertificate().isPresent();
    state.commitNanos = byCommitVotes ? state.now - state.pacemaker.enteredNanos() : Long.MAX_VALUE;
  }

  /**
   * Builds each block's proof: the leaves from it up to the first one that is final by its own
   * certified child or commit certificate, and that child or certificate. A block whose path is too
   * long gets a descendant's proof, so an adversary that fails every other view for days cannot
   * prevent a decision.
   */
  private List<Effect.Decided> proven(
      List<Block> path, List<Leaf> beyond, Leaf child, QuorumCertificate childQc) {
    LinkedList<Effect.Decided> decided = new LinkedList<>();
    LinkedList<Leaf> leaves = new LinkedList<>(beyond);
    while (leaves.size() > CommitProof.MAX_PATH) {
      leaves.removeFirst();
    }
    Leaf last = child;
    QuorumCertificate certificate = childQc;
    for (int i = path.size() - 1; i >= 0; i--) {
      Leaf leaf = path.get(i).leaf();
      if (i < path.size() - 1) {
        Leaf next = path.get(i + 1).leaf();
        Optional<QuorumCertificate> own =
            state.tree.find(next.commitment()).flatMap(Entry::certificate);
        if (own.isPresent() && state.config.rules().commit().decides(leaf, next)) {
          leaves.clear();
          last = next;
          certificate = own.get();
        }
      }
      if (leaves.size() < CommitProof.MAX_PATH) {
        leaves.addFirst(leaf);
      }
      decided.addFirst(new Effect.Decided(path.get(i), new CommitProof(leaves, last, certificate)));
    }
    return decided;
  }
}

package io.hotshot4j.examples.sequencer.node;

import com.google.common.base.Suppliers;
import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.chain.IsolatedMemberSubmissionCutoff;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses transactions that the members may never accept, while the consensus engine cannot check
 * that itself: before it has started, and before a non-member (observer) has reached a member.
 * Thread-safe.
 */
final class SubmitGate {
  private static final Logger LOG = LoggerFactory.getLogger(SubmitGate.class);

  private final PublicKey key;
  private final boolean hasRelay;
  private final Predicate<PeerId> isPresent;

  /** The committees of all known epochs, in order. */
  private volatile Supplier<List<Committee>> committees;

  /**
   * Whether this member has been offline so long that the committee may have removed it. If so, it
   * refuses transactions until consensus first starts.
   */
  private volatile Supplier<Boolean> wasAbsent;

  /**
   * Whether the running consensus engine now decides by itself if this node may accept
   * transactions, so that {@link #check} can be skipped.
   */
  private volatile boolean engineKnows;

  /**
   * Creates the gate of a node that has not started.
   *
   * @param hasRelay whether the node uses the CDN server or NATS, over which any non-member may
   *     submit
   */
  SubmitGate(
      Identity identity, Optional<NodeHome> state, boolean hasRelay, Predicate<PeerId> isPresent) {
    this.key = identity.key().publicKey();
    this.hasRelay = hasRelay;
    this.isPresent = isPresent;
    this.committees = Suppliers.memoize(() -> stored(identity, state))::get;
    this.wasAbsent = Suppliers.memoize(() -> wasAbsent(identity, state))::get;
  }

  private boolean wasAbsent(Identity identity, Optional<NodeHome> state) {
    Optional<Block> last = identity.genesis().map(Genesis::block);
    if (state.filter(NodeHome::hasRun).isPresent()) {
      try (StorageView view = StorageView.openInUse(state.get().consensus())) {
        Optional<StoredBlock> stored = view.state().lastDecided().flatMap(view::decided);
        last =
            stored.isEmpty()
                ? last
                : Optional.of(StoredRecords.block(stored.get().block()).block());
      } catch (IOException | UncheckedIOException | DecodeException e) {
        LOG.debug("the engine reports what is wrong with the log: {}", e.toString());
      }
    }
    List<Committee> known = committees.get();
    return last.isPresent()
        && IsolatedMemberSubmissionCutoff.isTooLong(
            key,
            known.getLast(),
            last.get(),
            state.filter(it -> it.isNewKey(key)).isPresent(),
            System.currentTimeMillis());
  }

  private static List<Committee> stored(Identity identity, Optional<NodeHome> state) {
    List<Committee> all = new ArrayList<>();
    identity.genesis().ifPresent(genesis -> all.add(genesis.committee()));
    if (state.isPresent() && Files.exists(state.get().consensus().resolve("ends"))) {
      try (StorageView view = StorageView.openInUse(state.get().consensus())) {
        for (Bytes end : view.ends()) {
          all.add(EpochEnd.decode(end).next().committee());
        }
      } catch (IOException | DecodeException e) {
        LOG.debug("the engine reports what is wrong with the log: {}", e.toString());
      }
    }
    return all;
  }

  /**
   * Takes the committees from a started consensus engine's epoch history instead of from disk, even
   * after that engine has stopped.
   */
  void follow(EpochHistory epochs) {
    committees =
        () ->
            LongStream.rangeClosed(Epoch.FIRST.value(), epochs.latest().epoch().value())
                .mapToObj(epoch -> epochs.membership(new Epoch(epoch)).orElseThrow().committee())
                .toList();
    engineKnows = false;
    wasAbsent = () -> false;
  }

  /** Throws a {@link NotAdmittedException} if the node must refuse transactions. */
  void check(boolean hasEngine) {
    if (hasEngine && engineKnows) {
      return;
    }
    List<Committee> known = committees.get();
    if (known.stream().anyMatch(this::isMember)) {
      if (!hasEngine && !isMember(known.getLast())) {
        throw new NodeRemovedException(
            "this node's key was removed from the committee, so it accepts no transactions; submit"
                + " them to a member");
      }
      if (!hasEngine && wasAbsent.get()) {
        throw new NotAdmittedException(IsolatedMemberSubmissionCutoff.REFUSAL);
      }
    } else if (!hasRelay && !(hasEngine && hasReached(known.getLast()))) {
      throw new NotAdmittedException(
          "this node is an observer that no member has admitted yet; try again later, or submit to"
              + " a member");
    }
    engineKnows = hasEngine;
  }

  private boolean isMember(Committee committee) {
    return committee.indexOf(key).isPresent();
  }

  private boolean hasReached(Committee committee) {
    return committee.members().stream().anyMatch(member -> isPresent.test(member.key().toPeerId()));
  }
}

package io.hotshot4j.settlement;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.node.internal.SettlementTreeFiles;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.settlement.internal.signing.OwnTree;
import io.hotshot4j.support.internal.chain.ForwardingApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an application in a network with a data availability committee, and maintains the Merkle
 * tree of blocks that members sign for L1 ({@link OwnTree}). It makes the engine retrieve the
 * payloads that the tree lacks, and retain the blocks that no quorum-signed tree covers yet.
 */
class TreeApplication extends ForwardingApplication implements DispersedApplication, OwnTree.Log {
  private final DispersedApplication inner;
  private final ConsensusStorage storage;
  private final SettlementTreeFiles files;
  private volatile @Nullable OwnTree tree;
  private volatile @Nullable HotShotNode engine;

  /**
   * The first height of the range, up to {@code requestUntil}, of blocks that were applied before
   * the engine started and whose payloads have not been requested yet.
   */
  private long requestFrom;

  private long requestUntil;

  TreeApplication(DispersedApplication inner, ConsensusStorage storage, SettlementTreeFiles files) {
    super(inner);
    this.inner = inner;
    this.storage = storage;
    this.files = files;
  }

  final OwnTree tree() {
    return Objects.requireNonNull(tree);
  }

  /**
   * Sets the running engine, from which {@link #settled} reads decided blocks and their payloads.
   */
  final void use(HotShotNode running) {
    engine = running;
  }

  @Override
  public final void setEpochHistory(EpochHistory epochs) {
    tree = new OwnTree(files, epochs, this);
    inner.setEpochHistory(epochs);
  }

  @Override
  public final BlockHeight onStart(BlockHeight lastDecided) {
    tree().resume(lastDecided.value());
    try {
      Optional<Bytes> stored = storage.snapshot();
      if (stored.isPresent()) {
        StoredRecords.Snapshot snapshot = StoredRecords.snapshot(stored.get());
        tree()
            .remember(
                CertifiedSettlementTree.split(snapshot.block(), snapshot.state(), tree().epochs())
                    .tree());
      }
    } catch (IOException | DecodeException _) {
      // The engine reports an unreadable snapshot, and takes another.
    }
    tree().grow();
    BlockHeight applied = inner.onStart(lastDecided);
    requestUntil = applied.value() + 1;
    return applied;
  }

  @Override
  public final Optional<Block> block(long height) {
    if (height == 0) {
      return Optional.of(tree().epochs().latest().genesis().block());
    }
    try {
      Optional<StoredBlock> stored = storage.decided(new BlockHeight(height));
      return stored.isEmpty()
          ? Optional.empty()
          : Optional.of(StoredRecords.block(stored.get().block()).block());
    } catch (DecodeException e) {
      throw new UncheckedIOException(new IOException("block " + height + " is damaged", e));
    }
  }

  @Override
  public final Optional<Block> settled(long height) {
    return Optional.ofNullable(engine)
        .flatMap(it -> it.decided(new BlockHeight(height)))
        .map(it -> isVoid(it) ? PayloadVerifier.standIn(it.block()) : it.block());
  }

  private boolean isVoid(DecidedBlock block) {
    return block.block().header().payloadLength() > 0
        && inner.effective(block.payload()).transactions().isEmpty();
  }

  /**
   * Returns the heights whose payloads the {@link OwnTree} lacks, followed by those that the
   * application lacks. The tree needs its own requests, because the application may have a payload
   * that the node's storage has lost, or may not want it.
   */
  @Override
  public final List<BlockHeight> missingPayloads(int most) {
    Set<BlockHeight> heights = new LinkedHashSet<>();
    requestFrom = Math.max(requestFrom, tree().size());
    while (tree().covers(requestFrom) && requestFrom < requestUntil && heights.size() < most) {
      heights.add(new BlockHeight(requestFrom++));
    }
    heights.addAll(inner.missingPayloads(most));
    return heights.stream().limit(most).toList();
  }

  @Override
  public final Optional<BlockHeight> oldestNeededBlock() {
    OptionalLong needed = tree().neededFrom();
    return Stream.concat(
            inner.oldestNeededBlock().stream(), needed.stream().mapToObj(BlockHeight::new))
        .min(Comparator.naturalOrder());
  }

  @Override
  public final CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
    return inner.validateHeader(block, parentState);
  }

  @Override
  public final boolean needsPayload(BlockHeader header) {
    return inner.needsPayload(header);
  }

  @Override
  public final CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
    return inner.onDecideHeader(block, proof);
  }

  @Override
  public final Payload effective(Payload payload) {
    return inner.effective(payload);
  }

  @Override
  public final CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
    return inner.onPayload(height, payload);
  }
}

package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a node of an {@link ExecutedChain} may sign the root of its Merkle tree of blocks
 * for contracts. A tree from a peer's snapshot or a backup may be forged, so the members must
 * confirm it first. Each run of the consensus engine has its own instance. Thread-safe.
 */
final class TreeCheck {
  /**
   * The marker file that exists while the node's Merkle tree of blocks is trusted, because the node
   * computed it or had it confirmed.
   */
  static final String FILE = "tree-confirmed";

  /** The marker file that exists while a Merkle tree of blocks from a peer is unconfirmed. */
  static final String FROM_PEER = "tree-from-peer";

  private static final Logger LOG = LoggerFactory.getLogger(TreeCheck.class);

  /**
   * The number of failed attempts to get the members' confirmation between two warnings. Each takes
   * about 6 s.
   */
  private static final int ATTEMPTS_PER_WARNING = 10;

  private final Optional<Path> file;
  private final ConsensusStorage storage;
  private final ChainReader chain;

  /**
   * Supplies Merkle roots of blocks, by height, that L1 contracts have accepted. See {@link
   * Settlement#rootsAfterHold}.
   */
  private final Supplier<Map<BlockHeight, Hash>> settled;

  // Guarded by this.
  private boolean isConfirmed;
  private boolean isFromPeer;
  private boolean isRunning;

  /** The height of the latest snapshot from a peer. */
  private long restored;

  // Used only by the checking thread.
  private int failures;
  private volatile boolean canMembersSign = true;

  /**
   * Asks the members to confirm this node's Merkle root of all blocks before a given one, as {@link
   * Settlement#confirm} does.
   */
  interface Members {
    boolean confirm(Block block) throws IOException, InterruptedException;
  }

  TreeCheck(
      Optional<Path> file,
      ConsensusStorage storage,
      ChainReader chain,
      Supplier<Map<BlockHeight, Hash>> settled) {
    this.settled = settled;
    this.file = file;
    this.storage = storage;
    this.chain = chain;
    this.isConfirmed = file.filter(Files::exists).isPresent();
    this.isFromPeer = !isConfirmed && peerMark().filter(Files::exists).isPresent();
  }

  private Optional<Path> peerMark() {
    return file.map(path -> path.resolveSibling(FROM_PEER));
  }

  /**
   * Marks the Merkle tree of blocks as trusted if the node computed it itself: it has every block
   * and no tree from a peer. The storage must be open.
   */
  synchronized void onStart(BlockHeight lastDecided) {
    if (!isConfirmed
        && !isFromPeer
        && (lastDecided.value() == 0 ? chain.height() == 0 : stores(1))) {
      try {
        confirm(0);
      } catch (IOException e) {
        throw new UncheckedIOException(FailureText.describe(e), e);
      }
    }
  }

  private boolean stores(long height) {
    try {
      return storage.decided(new BlockHeight(height)).isPresent();
    } catch (UncheckedIOException _) {
      return true; // It is damaged, not pruned.
    }
  }

  synchronized boolean isConfirmed() {
    return isConfirmed;
  }

  /**
   * Returns whether the node may take snapshots. False while its Merkle tree of blocks came from a
   * peer and the members can still confirm it, so that a forged tree does not spread.
   */
  synchronized boolean maySnapshot() {
    return !isFromPeer || !canMembersSign;
  }

  /**
   * Marks the Merkle tree of blocks as untrusted before a snapshot replaces it, unless the node is
   * starting from its own snapshot.
   */
  synchronized void beforeRestore(Block at) throws IOException {
    if (isRunning || !stores(at.height().value())) {
      isConfirmed = false;
      isFromPeer = true;
      restored = at.height().value();
      if (file.isPresent()) {
        DurableFiles.rewrite(peerMark().orElseThrow(), _ -> {});
        Files.deleteIfExists(file.get());
        DurableFiles.syncDirectory(file.get().toAbsolutePath().resolveSibling("."));
      }
    }
  }

  /**
   * Marks the Merkle tree of blocks, verified at this height, as trusted, unless a later snapshot
   * has replaced it.
   */
  private synchronized void confirm(long height) throws IOException {
    if (height >= restored) {
      if (file.isPresent()) {
        DurableFiles.rewrite(file.get(), _ -> {});
        Files.deleteIfExists(peerMark().orElseThrow());
      }
      isConfirmed = true;
      isFromPeer = false;
    }
  }

  /**
   * Starts a thread that asks the members to confirm this node's Merkle tree of blocks. Close the
   * result to stop it.
   */
  synchronized AutoCloseable begin(Members members) {
    isRunning = true;
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("sequencer-tree-check"));
    var _ = thread.scheduleWithFixedDelay(() -> attempt(members), 0, 1, TimeUnit.SECONDS);
    return thread::shutdownNow;
  }

  /**
   * Marks the Merkle tree of blocks as trusted if it matches a root on L1, and returns whether it
   * is trusted. Backups made by hotshot4j release 4 lack the marker file, so members restored from
   * them could not confirm each other's trees. A tree from a peer always needs the members'
   * confirmation, because the L1 RPC provider may lie too.
   */
  private synchronized boolean confirmFromL1() throws IOException {
    for (Map.Entry<BlockHeight, Hash> root : settled.get().entrySet()) {
      long height = root.getKey().value();
      if (!isFromPeer
          && height >= Math.max(chain.oldest(), chain.provableFrom())
          && height <= chain.height()
          && chain.treeBelow(height).root().equals(root.getValue())) {
        confirm(height);
        LOG.info("L1 has confirmed the block tree at block {}", height);
      }
    }
    return isConfirmed;
  }

  void attempt(Members members) {
    try {
      Optional<Block> latest = isConfirmed() ? Optional.empty() : chain.headerAt(chain.height());
      if (latest.isEmpty() || confirmFromL1()) {
        return;
      }
      canMembersSign = members.confirm(latest.get());
      if (canMembersSign) {
        confirm(latest.get().height().value());
        failures = 0;
        LOG.info("the members have confirmed the block tree at block {}", latest.get().height());
      }
    } catch (IOException | QueryException e) {
      canMembersSign |= e instanceof IOException;
      if (++failures % ATTEMPTS_PER_WARNING == 0) {
        LOG.warn(
            "the members have not confirmed the block tree of this node's snapshot, so it"
                + " signs no state for L1: {}. Check that the members are reachable. If they are"
                + " settling, this tree may be forged; see"
                + " doc/rollups/settlement.md#confirm-the-block-tree",
            e.getMessage());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}

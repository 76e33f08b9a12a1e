package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.node.internal.SettlementTreeFiles;
import io.hotshot4j.support.internal.file.FileTrees;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Restores the settlement tree (the Merkle tree of blocks that members sign for L1) from a backup.
 * A member signs whatever its tree holds, so only the leaves that the snapshot's certificate proves
 * are restored. The node computes the later ones from its log.
 */
final class SettlementTreeFromBackup {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(SettlementTreeFromBackup.class);

  /** The staging directory for the backup's unverified tree files. No node reads it. */
  private static final String UNVERIFIED = SettlementTreeFiles.NAME + ".new";

  private SettlementTreeFromBackup() {}

  /** Returns where in the home to put a file of a backup. */
  static String placeOf(String name) {
    return name.startsWith(SettlementTreeFiles.NAME)
        ? UNVERIFIED + name.substring(SettlementTreeFiles.NAME.length())
        : name;
  }

  /**
   * Copies the backup's Merkle tree of blocks, up to the height of {@code certified}, from the
   * staging directory into the home, and deletes that directory. The home's tree stays empty if
   * {@code certified} is empty or the copy does not match it.
   */
  static void install(Path home, Optional<CertifiedSettlementTree> certified) throws IOException {
    Path unverified = home.resolve(UNVERIFIED);
    if (Files.notExists(unverified)) {
      return;
    }
    try {
      if (certified.isPresent()) {
        SettlementTreeFiles target =
            new SettlementTreeFiles(Optional.of(home.resolve(SettlementTreeFiles.NAME)));
        if (copy(new SettlementTreeFiles(Optional.of(unverified)), target, certified.get())) {
          target.save();
        } else {
          target.reset(BlockTree.EMPTY);
          LOG.get()
              .warn(
                  "the backup's settlement tree does not match its snapshot, so this node"
                      + " cannot prove the blocks below {}; if clients need those proofs, restore"
                      + " another backup",
                  certified.get().height());
        }
      }
      FileTrees.delete(unverified);
    } catch (UncheckedIOException e) {
      throw new IOException("cannot restore the settlement tree: " + FailureText.describe(e), e);
    }
  }

  /**
   * Copies the Merkle tree's leaves up to the certified height, and returns whether their root is
   * the certified one. Leaves are appended one by one instead of copying files, because each source
   * file also holds an unverified summary of all earlier leaves.
   */
  private static boolean copy(
      SettlementTreeFiles source, SettlementTreeFiles target, CertifiedSettlementTree certified) {
    long until = certified.height();
    source.below(source.first()).ifPresent(target::reset);
    for (long height = target.size(); height < until; height++) {
      Optional<Hash> entry = source.entry(height);
      if (entry.isEmpty()) {
        return false;
      }
      target.append(height, entry.get());
    }
    target.append(until, certified.certificate().leaf());
    return target.below(until).map(BlockTree::root).equals(Optional.of(certified.below().root()));
  }
}

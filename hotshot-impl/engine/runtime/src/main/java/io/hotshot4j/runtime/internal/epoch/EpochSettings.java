package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A node's settings for changes of members and protocol version.
 *
 * @param highestVersion the highest protocol version that it implements
 * @param allowedVersion the version up to which its operator lets the network go
 * @param changeTimeout how long a change waits for all next members to be ready, before a quorum of
 *     them is enough
 * @param checkpoint a block that the chain must contain
 * @param reasonToStay why the host still needs the node
 * @param discounted the members of a committee that count towards no quorum for a change, each with
 *     the reason
 */
public record EpochSettings(
    int highestVersion,
    int allowedVersion,
    Duration changeTimeout,
    Optional<Checkpoint> checkpoint,
    Supplier<Optional<String>> reasonToStay,
    Function<Committee, Map<PublicKey, String>> discounted) {

  /** The default of {@link #changeTimeout}. */
  public static final Duration DEFAULT_CHANGE_TIMEOUT = Duration.ofMinutes(10);

  /** Creates settings with no {@link #reasonToStay} and no {@link #discounted} members. */
  public EpochSettings(
      int highestVersion,
      int allowedVersion,
      Duration changeTimeout,
      Optional<Checkpoint> checkpoint) {
    this(highestVersion, allowedVersion, changeTimeout, checkpoint, Optional::empty, _ -> Map.of());
  }

  /** The height and leaf of a decided block, from a source that the operator trusts. */
  public record Checkpoint(BlockHeight height, Hash leaf) {
    /** Returns whether this block shows that its chain does not contain the checkpoint. */
    public boolean excludes(Block block) {
      return block.height().equals(height) && !block.commitment().equals(leaf);
    }

    /**
     * Throws, which stops the node, if a decided block is at the checkpoint's height but has
     * another leaf.
     */
    public void require(Block decided) {
      if (excludes(decided)) {
        throw new HotShotException(
            ("The chain has leaf %s at height %s, but the checkpoint is %s. Check the checkpoint. If"
                    + " it is right, former members have forged this chain: start with empty storage"
                    + " and other peers")
                .formatted(decided.commitment(), height, leaf));
      }
    }
  }

  /** Returns the default settings, which allow no upgrade of the protocol version. */
  public static EpochSettings defaults() {
    return new EpochSettings(
        SigningDomain.highestVersion(),
        SigningDomain.FIRST_VERSION,
        DEFAULT_CHANGE_TIMEOUT,
        Optional.empty());
  }
}

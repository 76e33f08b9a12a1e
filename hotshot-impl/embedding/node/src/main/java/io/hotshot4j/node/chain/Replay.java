package io.hotshot4j.node.chain;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.chain.StoredChainView.WithSnapshot;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Replays a stored chain through an application, and compares each state with the network's. It
 * needs no network and no key, and only reads the source. It leaves certificates to {@link
 * ChainTools#check}. Not thread-safe.
 */
public final class Replay {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(Replay.class);

  private final String name;
  private final ReplaySource.Opener source;
  private final ChainToolSettings settings = new ChainToolSettings();
  private Optional<BlockHeight> from = Optional.empty();
  private Optional<BlockHeight> to = Optional.empty();
  private Optional<Members> members = Optional.empty();

  private Replay(String name, ReplaySource.Opener source) {
    this.name = name;
    this.source = source;
    // The node's limit is unknown here, so accept any snapshot that the heap can hold.
    settings.maxSnapshotBytes = (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 2);
  }

  /** Returns the replay of a data directory, whose node may be running, a backup or an export. */
  public static Replay of(Path source) {
    return new Replay(
        Objects.requireNonNull(source, "source").toString(),
        (settings, wanted, files) -> ReplaySource.open(source, settings, wanted, files));
  }

  /**
   * Returns the replay of a stopped node's storage, for a node without a data directory.
   *
   * @param storage not recovered yet. The replay recovers it, which repairs it as a start would,
   *     and the caller closes it
   */
  public static Replay of(Genesis genesis, ConsensusStorage storage) {
    return new Replay("the storage", new StorageReplaySource(genesis, storage));
  }

  /**
   * What a source holds.
   *
   * @param first the lowest height of a stored block
   * @param hasMembers whether its headers have the data of {@link Members#create()}
   */
  public record Source(Genesis genesis, BlockHeight first, boolean hasMembers) {}

  /**
   * Reads what the source holds.
   *
   * @throws NodeException if it cannot be read
   */
  public Source source() {
    return reading(
        WithSnapshot.IF_PRUNED,
        chain -> new Source(chain.genesis(), new BlockHeight(chain.first()), chain.hasMembers()));
  }

  /**
   * Begins the replay after the stored block at this height, instead of at the genesis or the
   * snapshot. The application must then start with a copy of the state after that block.
   */
  public Replay from(BlockHeight height) {
    from = Optional.of(height);
    return this;
  }

  /** Ends the replay with the block at this height. The default is the last stored one. */
  public Replay to(BlockHeight height) {
    to = Optional.of(height);
    return this;
  }

  /**
   * Declares that the network's nodes have this extension, whose data is in their snapshots. That
   * of {@link Members#create()} is recognized without this call.
   */
  public Replay members(Members extension) {
    members = Optional.of(extension);
    return this;
  }

  /** Sets the network's signature scheme. The default is Ed25519. */
  public Replay crypto(Verifier verifier, QuorumScheme quorums) {
    settings.verifier = Objects.requireNonNull(verifier, "verifier");
    settings.quorums = Objects.requireNonNull(quorums, "quorums");
    return this;
  }

  /** Sets the receiver of progress reports. */
  public Replay progress(Progress receiver) {
    settings.progress = Objects.requireNonNull(receiver, "receiver");
    return this;
  }

  /**
   * Validates and applies the blocks on this thread. <b>All effects of {@code onDecide} happen
   * again.</b> A pruned chain begins with its snapshot.
   *
   * @param scratch creates an application with a new, empty state. Only {@link #from}, or a pruned
   *     chain without a snapshot, takes a copy of a node's state
   * @return the blocks that were replayed
   * @throws DivergenceException for the first block that the application rejects, or after which it
   *     has another state
   * @throws NodeException if the source cannot be replayed, the application fails, or the blocks
   *     have no transaction, so that the replay has tested nothing
   */
  public ReplayReport run(Function<Genesis, ? extends Application> scratch) {
    Optional<Members> extension = extension();
    return reading(
        WithSnapshot.IF_PRUNED,
        chain -> {
          try (var replay =
              new ReplayRun(chain, scratch.apply(chain.genesis()), settings, extension)) {
            return replay.test(from, to);
          }
        });
  }

  /**
   * Like {@link #run}, to get the state after a block instead of testing the code. It begins with
   * the snapshot, unless that is above the block, or is damaged and the chain is complete. It needs
   * no transaction.
   *
   * @throws NodeException also if the source ends below that height, or is pruned above it
   */
  public void rebuild(BlockHeight height, Function<Genesis, ? extends Application> scratch) {
    Optional<Members> extension = extension();
    Source found = source();
    Application application = scratch.apply(found.genesis());
    boolean mayRestore =
        from.isEmpty() && (found.first().value() > 1 || !hasDamagedSnapshot(height, application));
    reading(
        mayRestore ? WithSnapshot.ALWAYS : WithSnapshot.IF_PRUNED,
        stored -> {
          ReplaySource chain = from.isPresent() ? stored : stored.reaching(height.value(), name);
          try (var replay = new ReplayRun(chain, application, settings, extension)) {
            return replay.rebuild(from, height);
          }
        });
  }

  /**
   * Verifies the snapshot that a rebuild would restore. That takes a pass of its own, because a
   * failed restore may leave the application with a part of the state.
   */
  private boolean hasDamagedSnapshot(BlockHeight height, Application application) {
    try {
      return reading(
          WithSnapshot.ALWAYS,
          chain -> {
            Optional<StoredSnapshot> streamed =
                chain
                    .snapshot()
                    .filter(it -> it.file().isPresent() && !it.block().height().isAfter(height));
            if (streamed.isPresent() && application instanceof StreamingSnapshotApplication able) {
              settings.verifiers = Optional.of(able::snapshotVerifier);
              streamed.get().copyChunks(settings, chain.chunks().open(), (_, _) -> {});
            }
            return false;
          });
    } catch (NodeException e) {
      LOG.get().warn("the replay begins at the genesis, not at the snapshot: {}", e.getMessage());
      return true;
    }
  }

  private Optional<Members> extension() {
    return members.or(
        () -> source().hasMembers() ? Optional.of(Members.create()) : Optional.empty());
  }

  private interface Reader<T> {
    T read(ReplaySource chain) throws IOException;
  }

  private <T> T reading(WithSnapshot wanted, Reader<T> reader) {
    // The files are only read, so a failure to close one loses nothing.
    try (CloseableStack files = new CloseableStack(_ -> {})) {
      return reader.read(source.open(settings, wanted, files));
    } catch (BlockPrunedException e) {
      throw new NodeException(e.getMessage() + ", or replay a backup", e);
    } catch (IOException e) {
      throw new NodeException("cannot replay " + name + ": " + FailureText.describe(e), e);
    }
  }
}

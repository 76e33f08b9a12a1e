package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.settlement.internal.l1.LightClientContract.Newest;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from signing on a chain that L1 contradicts. After a forced rejoin or a recovery
 * from backups, the node is <em>held</em>: it signs nothing until L1's latest state is found in its
 * chain. Any other node keeps voting, because a provider must not be able to stop blocks, but signs
 * nothing for contracts while a light client seems to have a different chain. A {@link GuardRounds}
 * reads L1. One instance serves a node across restarts of its engine. Thread-safe.
 */
public final class ChainGuard implements SigningHold {
  private static final Logger LOG = LoggerFactory.getLogger(ChainGuard.class);
  private static final String HELD =
      "this node signs nothing and accepts no transactions until L1's latest state is shown to be in its chain: ";
  private static final String NO_STATES = "this node votes, but signs nothing for L1's contracts: ";

  private volatile KnownLightClients known = new KnownLightClients();
  private volatile boolean hasProvider;
  private volatile boolean hasSigned;
  private volatile Optional<String> reason = Optional.empty();
  private volatile Map<BlockHeight, Hash> rootsAfterHold = Map.of();
  private volatile OptionalLong restored = OptionalLong.empty();
  private volatile List<Block> locked = List.of();
  private volatile Optional<NodeRun> run = Optional.empty();
  private volatile Optional<String> contradiction = Optional.empty();

  /**
   * Whether the engine started after a forced rejoin and was allowed to sign without a comparison
   * with L1, because the node was not yet known to read L1.
   */
  private volatile boolean hasMissedHold;

  /**
   * Loads the node's records of known light clients and of whether it has signed states for an
   * outside program. Call it before the engine starts.
   */
  public void open(NodeRun next) {
    run = Optional.of(next);
    hasSigned =
        next.file(HomeFileNames.SIGNED_STATES).filter(it -> !Files.notExists(it)).isPresent();
    try {
      Optional<Path> file = next.file(HomeFileNames.LIGHT_CLIENTS);
      known = file.isPresent() ? new KnownLightClients(file.get()) : known;
    } catch (IOException e) {
      throw unusable(e);
    }
    if (next.find(L1Client.class).isPresent()) {
      connect();
    }
  }

  /**
   * Durably records that the node reads L1. After a later forced rejoin, it then signs nothing
   * until it has checked L1, even if it is started without a provider.
   */
  public void connect() {
    try {
      if (hasMissedHold && !known.exists()) {
        known.setHeld(true);
        explain("it is asking its providers");
      }
      known.create();
      hasProvider = true;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /**
   * Durably records that this node has signed a state for an outside program that posts to L1, so a
   * light client that it does not know may have this chain's states.
   */
  public synchronized void recordSignedState() throws IOException {
    Optional<Path> file = run.flatMap(it -> it.file(HomeFileNames.SIGNED_STATES));
    if (!hasSigned && file.isPresent()) {
      DurableFiles.rewrite(file.get(), _ -> {});
      hasSigned = true;
    }
  }

  /**
   * Returns advice for a node that has signed states for an outside program, and so needs a light
   * client to compare with before it may sign again. Empty if it has signed none.
   */
  Optional<String> needForLightClient() {
    return run.filter(_ -> hasSigned)
        .flatMap(it -> it.file(HomeFileNames.SIGNED_STATES))
        .map(file ->
            ("it has signed states for a writer such as an adaptor, so start it with its L1 options (%s and that writer's light client)."
                    + " If no contract has this chain's states, stop it and delete %s")
                .formatted(L1AdviceNames.L1_PROVIDER, file));
  }

  private NodeException unusable(IOException cause) {
    return new NodeException(
        "cannot use "
            + run.flatMap(it -> it.file(HomeFileNames.LIGHT_CLIENTS)).orElseThrow()
            + ": "
            + FailureText.describe(cause),
        cause);
  }

  @Override
  public Optional<String> atStart(boolean isForced, BlockHeight decided) {
    locked = List.of();
    hasMissedHold = isForced && !known.exists() && !hasSigned;
    if (known.isSecondChain() && contradiction.isEmpty()) {
      contradict("it has found that it is on a second chain, and no provider has shown otherwise");
    }
    if (known.isHeld() || (isForced && !hasMissedHold)) {
      if (!hasProvider) {
        explain(
            needForLightClient()
                .filter(_ -> known.matched().isEmpty())
                .orElse(
                    "it has settled before, so start it with its L1 options (%s and the contracts)"
                        .formatted(L1AdviceNames.L1_PROVIDER)));
      } else if (reason.isEmpty()) {
        explain("it is asking its providers");
      }
    } else if (decided.equals(BlockHeight.GENESIS)) {
      try {
        known.clearMatches(); // The matches may belong to a chain that was deleted.
      } catch (IOException e) {
        throw unusable(e);
      }
    }
    return reason;
  }

  @Override
  public Optional<String> reason(List<Block> blocks) {
    locked = blocks;
    return reason;
  }

  /** Returns why the node must sign nothing for L1 contracts, or empty if it may sign. */
  public Optional<String> reason() {
    return reason.or(() -> contradiction);
  }

  boolean isHeld() {
    return reason.isPresent();
  }

  /**
   * Returns the node's durable record of the light clients that matched or contradicted its chain.
   */
  public KnownLightClients known() {
    return known;
  }

  /**
   * Returns, by height, the roots that the light clients on L1 had when the node was last allowed
   * to sign again after a forced rejoin or a recovery from backups.
   */
  public Map<BlockHeight, Hash> rootsAfterHold() {
    return rootsAfterHold;
  }

  /**
   * Returns the height of the highest decided or locked block when the node was last allowed to
   * sign again after a forced rejoin or a recovery. It is {@code Long.MAX_VALUE} while the node
   * still waits for that, and empty if it never had to.
   */
  public OptionalLong restoredHeight() {
    return isHeld() ? OptionalLong.of(Long.MAX_VALUE) : restored;
  }

  List<Block> locked() {
    return locked;
  }

  /** Updates the reason why the node may sign nothing, unless it may sign again by now. */
  synchronized void update(String why) {
    if (reason.isPresent()) {
      explain(why);
    }
  }

  private synchronized void explain(String why) {
    if (isNew(reason, HELD + why)) {
      LOG.warn(HELD + "{}. See doc/rollups/settlement.md#a-held-node", why);
    }
    reason = Optional.of(HELD + why);
  }

  private synchronized void contradict(String why) {
    if (isNew(contradiction, NO_STATES + why)) {
      LOG.warn(NO_STATES + "{}. See doc/rollups/settlement.md#a-held-node", why);
    }
    contradiction = Optional.of(NO_STATES + why);
  }

  private static boolean isNew(Optional<String> before, String now) {
    return before.filter(old -> FailureText.isSame(old, now)).isEmpty();
  }

  /**
   * Handles the finding that L1 has blocks that this chain lacks. It restarts an engine that should
   * have been barred from signing, because that bar takes effect only at a start.
   */
  void onBlocksMissing() {
    if (hasMissedHold) {
      reason.ifPresent(run.orElseThrow()::restart);
    }
  }

  void holdAgain(String why) throws IOException {
    known.setHeld(true);
    explain(why);
    reason.ifPresent(run.orElseThrow()::restart);
  }

  void onSecondChain(String why) throws IOException {
    contradict(why);
    known.setSecondChain(true);
  }

  synchronized void onMatch() throws IOException {
    known.setSecondChain(false);
    contradiction = Optional.empty();
  }

  synchronized void release(Collection<Newest> states, long decided) throws IOException {
    restored =
        OptionalLong.of(
            locked.stream().mapToLong(it -> it.height().value()).reduce(decided, Math::max));
    Map<BlockHeight, Hash> roots = new LinkedHashMap<>();
    states.stream()
        .filter(it -> it.height() > 0)
        .forEach(it -> roots.put(new BlockHeight(it.height()), it.blocks()));
    rootsAfterHold = Collections.unmodifiableMap(roots);
    onMatch();
    known.setHeld(false);
    reason = Optional.empty();
    LOG.info("L1's latest state is in this node's chain, so it signs again");
  }
}

package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.settlement.internal.l1.LightClientContract.Newest;
import io.hotshot4j.support.internal.l1.L1Client;
import io.hotshot4j.support.internal.text.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a node whose chain may lack settled blocks: after a forced rejoin, or if the first look at
 * a light client has shown a second chain. A {@link GuardRounds} does the looking. One instance
 * serves all runs of a node. Thread-safe.
 */
public final class ChainGuard implements SigningHold {
  private static final Logger LOG = LoggerFactory.getLogger(ChainGuard.class);
  private static final String FILE = "light-clients";
  private static final String HELD =
      "this node signs nothing and accepts no transactions until L1's latest state is shown to be in its chain: ";

  private volatile KnownLightClients known = new KnownLightClients();
  private volatile boolean hasProvider;
  private volatile Optional<String> reason = Optional.empty();
  private volatile Map<BlockHeight, Hash> rootsAfterHold = Map.of();
  private volatile List<Block> locked = List.of();
  private volatile Optional<NodeRun> run = Optional.empty();
  private volatile Optional<HotShotNode> engine = Optional.empty();

  /** Reads the node's notes, before its engine starts. */
  public void open(NodeRun next) {
    run = Optional.of(next);
    try {
      Optional<Path> file = next.file(FILE);
      known = file.isPresent() ? new KnownLightClients(file.get()) : known;
    } catch (IOException e) {
      throw unusable(e);
    }
    if (next.find(L1Client.class).isPresent()) {
      connect();
    }
  }

  /** Receives the run's engine. */
  public void attach(HotShotNode started) {
    engine = Optional.of(started);
  }

  /**
   * Returns a height that the network cannot have passed. A signing member that is in every quorum
   * has voted for each decided block, and so knows the certificate of its parent.
   */
  long mostDecided() {
    if (engine.isEmpty()) {
      return Long.MAX_VALUE;
    }
    NodeStatus status = engine.orElseThrow().status();
    Committee committee =
        engine.orElseThrow().epochs().at(status.decidedHeight().next()).committee();
    PublicKey self = run.orElseThrow().crypto().signer().publicKey();
    boolean isNeeded =
        status.role() == Role.MEMBER
            && committee.indexOf(self).stream().anyMatch(committee::isInEveryQuorum);
    return isNeeded ? status.certifiedHeight().value() + 1 : Long.MAX_VALUE;
  }

  /** Durably records that the node reads L1, so that a start without a provider is held too. */
  public void connect() {
    try {
      known.create();
      hasProvider = true;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private NodeException unusable(IOException cause) {
    return new NodeException(
        "cannot use "
            + run.flatMap(it -> it.file(FILE)).orElseThrow()
            + ": "
            + Problems.describe(cause),
        cause);
  }

  @Override
  public Optional<String> atStart(boolean isForced, BlockHeight decided) {
    locked = List.of();
    if (known.isHeld() || (isForced && known.exists())) {
      if (!hasProvider) {
        explain(
            "it has settled before, so start it with its L1 options (--l1-provider and the contracts;"
                + " Rollup, Ethereum or LightClient)");
      } else if (reason.isEmpty()) {
        explain("it is asking its providers");
      }
    } else if (decided.equals(BlockHeight.GENESIS)) {
      try {
        known.clearMatches(); // They may be those of a chain that was deleted.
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

  /** Returns why the node is held. */
  public Optional<String> reason() {
    return reason;
  }

  /** Returns the node's notes. */
  public KnownLightClients known() {
    return known;
  }

  /** Returns the roots of the states on L1 that have ended the last hold. */
  public Map<BlockHeight, Hash> rootsAfterHold() {
    return rootsAfterHold;
  }

  List<Block> locked() {
    return locked;
  }

  /** Changes the reason, unless the hold has ended. */
  synchronized void update(String why) {
    if (reason.isPresent()) {
      explain(why);
    }
  }

  private synchronized void explain(String why) {
    if (reason.filter(old -> Problems.isSame(old, HELD + why)).isEmpty()) {
      LOG.warn(HELD + "{}", why);
    }
    reason = Optional.of(HELD + why);
  }

  /** Only an engine that starts can be held. */
  void hold(String why) throws IOException {
    known.setHeld(true);
    explain(why);
    run.orElseThrow().restart(HELD + why);
  }

  synchronized void release(Collection<Newest> states) throws IOException {
    Map<BlockHeight, Hash> roots = new LinkedHashMap<>();
    states.stream()
        .filter(it -> it.height() > 0)
        .forEach(it -> roots.put(new BlockHeight(it.height()), it.blocks()));
    rootsAfterHold = Collections.unmodifiableMap(roots);
    known.setHeld(false);
    reason = Optional.empty();
    LOG.info("L1's latest state is in this node's chain, so it signs again");
  }
}

package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.ConfirmCalls;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Builds the L1 calls for a state machine's bridge: those that post states to the light client, and
 * the {@code confirm} calls that prove delivered messages and withdrawals in them. It proves the
 * node's latest state first and has the members sign that height, so it needs no old version of the
 * state. If the bridge has an exit, it also {@linkplain AnchorRenewal confirms regularly}, and
 * builds no call once the bridge is frozen. It stores nothing: after any failure, the next round
 * starts from what L1 shows. Not thread-safe.
 */
public final class StateBridgeCalls implements Destination, ConfirmCalls {
  /**
   * How many older states of the light client to search for the one that this node posted. Other
   * nodes may post that many between its state and its {@code confirm} call.
   */
  static final int SEARCHED_SLOTS = 32;

  private static final long PROOF_SECONDS = 10;

  private final StateBridgeContract bridge;
  private final BridgeAccess node;

  private final StateUpdates updates;

  /**
   * The Merkle proofs for the bridge from the node's latest state, or the failure to make them.
   * They are renewed in each round of posting.
   */
  private CompletableFuture<BridgeAccess.Account> latest = new CompletableFuture<>();

  /**
   * The Merkle proofs for the bridge at the last height that this node has prepared for posting.
   */
  private Optional<BridgeAccess.Account> offered = Optional.empty();

  /** Why making a state proof has failed in the current round of posting, if it has. */
  private Optional<String> unproved = Optional.empty();

  /** What the bridge contract had confirmed at the start of the last round of posting. */
  private Optional<Confirmed> recorded = Optional.empty();

  /** The oldest state that the bridge needed a {@code confirm} call for, and still does. */
  private Optional<BridgeAccess.Account> unconfirmed = Optional.empty();

  /** The last light client height at which this node could still prove its state, or -1. */
  private long retained = -1;

  /**
   * The last light client height whose state this node could once prove but has since pruned, or
   * -1.
   */
  private long dropped = -1;

  /** Creates the builder of one node's calls to a bridge and its light client. */
  public StateBridgeCalls(StateBridgeContract bridge, BridgeAccess node, StateUpdates updates) {
    this.bridge = bridge;
    this.node = node;
    this.updates = updates.idleIf(node::isIdle);
  }

  /**
   * Returns whether there is nothing to post to L1 in this round. It checks the state as well as
   * the blocks, because a state machine may withdraw in a block without requests.
   */
  @Override
  public boolean isIdle() throws IOException, InterruptedException {
    if (!updates.isIdle() || recorded.isEmpty()) {
      return false;
    }
    Optional<BridgeAccess.Account> proved = ifProved(node.proveLatest());
    return proved.isPresent()
        && !recorded.get().later().lacks(proved.get())
        && !hasLeftHistory(updates.settled(), proved.get());
  }

  /**
   * Returns whether this node could prove its state at the light client's height earlier but has
   * since pruned it, so that {@code Rollup.proveSettled} needs a new state. Always false on a node
   * that keeps no history.
   */
  private boolean hasLeftHistory(long settled, BridgeAccess.Account top)
      throws IOException, InterruptedException {
    if (settled >= heightOf(top)) {
      return false;
    }
    boolean isRetained = ifProved(node.proveAt(new BlockHeight(settled))).isPresent();
    retained = isRetained ? settled : retained;
    dropped = !isRetained && retained == settled ? settled : dropped;
    return dropped == settled;
  }

  @Override
  public Urgency urgency(long written) {
    return updates.urgency(written);
  }

  @Override
  public boolean isUnconfirmed(long height) {
    return unconfirmed.filter(it -> heightOf(it) <= height).isPresent();
  }

  @Override
  public long heightOf(Batch batch) throws IOException {
    return updates.heightOf(batch);
  }

  @Override
  public long writtenUntil(Contract lightClient) throws IOException {
    return updates.writtenUntil(lightClient);
  }

  @Override
  public Optional<Batch> next(Contract lightClient) throws IOException, InterruptedException {
    unproved = Optional.empty();
    Confirmed confirmed = readConfirmed();
    recorded = Optional.of(confirmed);
    // Somebody may post a higher state ahead of this node's, and push it out of the history.
    node.keepProofs(confirmed.activeRenewal().filter(AnchorRenewal::isOverdue).isPresent());
    // Without proofs, as during a migration, the light client still gets states and ends of epochs.
    Optional<BridgeAccess.Account> proved = proveLatest(confirmed);
    OptionalLong height = proved.stream().mapToLong(it -> heightOf(it)).findFirst();
    if (confirmed.isFrozen()) {
      unconfirmed = Optional.empty();
      return Optional.empty();
    }
    unconfirmed = unconfirmed.filter(confirmed::lacks).or(() -> proved.filter(confirmed::lacks));
    Optional<Batch> call =
        updates.next(lightClient, height, newest -> unconfirmed.isPresent() || newest == dropped);
    if (call.isPresent() && proved.isPresent()) {
      offered = proved;
    }
    return call;
  }

  /**
   * Proves the latest state, in a new block if it is too old for a renewal. An idle chain decides
   * no block by itself while L1 finalizes none.
   */
  private Optional<BridgeAccess.Account> proveLatest(Confirmed confirmed)
      throws IOException, InterruptedException {
    latest = node.proveLatest();
    Optional<BridgeAccess.Account> proved = ifProved(latest);
    if (proved.isEmpty()) {
      return proved;
    }
    long millis = proved.get().block().header().timestampMillis();
    long now = updates.scheduler().currentTimeMillis();
    if (confirmed.activeRenewal().filter(it -> it.needsBlock(millis, now)).isEmpty()) {
      return proved;
    }
    Optional<BridgeAccess.Account> newer = ifProved(node.proveNewBlock());
    newer.ifPresent(it -> latest = CompletableFuture.completedFuture(it));
    return newer.or(() -> proved);
  }

  @Override
  public EthereumAddress inbox() {
    return bridge.address();
  }

  @Override
  public Optional<Duration> maxInterval() {
    return bridge
        .knownTerms()
        .flatMap(StateBridgeContract.Terms::exit)
        .map(exit -> AnchorRenewal.period(exit, false));
  }

  @Override
  public Optional<Bytes> next(Rpc provider) throws IOException, InterruptedException {
    Confirmed confirmed = readConfirmed();
    if (confirmed.isFrozen()) {
      return Optional.empty();
    }
    Optional<BridgeAccess.Account> proved = latest.isDone() ? ifProved(latest) : Optional.empty();
    Optional<Bytes> call = Optional.empty();
    // If the latest state adds nothing, no earlier one does.
    if (proved.map(confirmed::lacks).orElse(true)) {
      call = call(confirmed, proved);
    }
    if (call.isEmpty() && unproved.isPresent()) {
      throw new IOException("this node cannot prove the bridge's account: " + unproved.get());
    }
    if (call.isEmpty() && bridge.isOverdue()) {
      throw new IOException(
          ("message %d is overdue, and no state that this node can prove to the light client has"
                  + " delivered it; check that a quorum of members follows L1 and signs states")
              .formatted(confirmed.next()));
    }
    return call;
  }

  private Optional<Bytes> call(Confirmed confirmed, Optional<BridgeAccess.Account> proved)
      throws IOException, InterruptedException {
    Optional<AcceptedState> accepted = bridge.acceptedState();
    if (accepted.isEmpty()) {
      return Optional.empty();
    }
    long height = accepted.get().height();
    // The newest state may be another writer's, or this one's from before a restart.
    Optional<BridgeAccess.Account> atNewest =
        Stream.concat(offered.stream(), proved.stream())
            .filter(it -> heightOf(it) == height)
            .findFirst()
            .or(() -> node.keptProofs(new BlockHeight(height)));
    if (atNewest.isEmpty() && height <= updates.chain().decidedHeight().getAsLong()) {
      atNewest = ifProved(node.proveAt(new BlockHeight(height)));
    }
    Optional<BridgeAccess.Account> proofs =
        atNewest.or(() -> offered.filter(it -> heightOf(it) < height)).filter(confirmed::lacks);
    if (proofs.isEmpty()) {
      return Optional.empty();
    }
    FinalizedState state =
        updates
            .chain()
            .stateAt(proofs.get().block())
            .orElseThrow(() -> new IOException("this node does not know the members' addresses"));
    OptionalLong slot = accepted.get().slotOf(state, atNewest.isPresent() ? 0 : SEARCHED_SLOTS);
    if (slot.isPresent()) {
      updates.requireInChain(
          new LightClientContract(accepted.get().contract()), accepted.get().newest());
      return Optional.of(StateBridgeContract.confirm(state, slot.getAsLong(), proofs.get()));
    }
    offered = Optional.empty(); // A later state came first, so this one will never be accepted.
    return Optional.empty();
  }

  private static long heightOf(BridgeAccess.Account proofs) {
    return proofs.block().height().value();
  }

  private Optional<BridgeAccess.Account> ifProved(CompletableFuture<BridgeAccess.Account> proving)
      throws IOException, InterruptedException {
    try {
      return Optional.of(updates.scheduler().await(proving, Duration.ofSeconds(PROOF_SECONDS)));
    } catch (TimeoutException _) {
      unproved =
          Optional.of(
              "no proof in "
                  + PROOF_SECONDS
                  + " s; it may be migrating or behind, or the chain has stopped");
      return Optional.empty();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof HotShotException refusal) {
        // Do not report a pruned height, except the latest: another writer's state is often pruned
        // here, and this writer's next state will do instead.
        if (!node.isNotRetained(refusal) || proving.equals(latest)) {
          unproved = Optional.of(String.valueOf(refusal.getMessage()));
        }
        return Optional.empty();
      }
      throw new IOException("cannot prove the bridge's account: " + FailureText.text(e), e);
    }
  }

  private Confirmed readConfirmed() throws IOException {
    StateBridgeContract.Terms terms = bridge.terms();
    Optional<ExitTerms> exit = terms.exit();
    return new Confirmed(
        bridge.address().bytes(),
        bridge.isOpen(),
        bridge.withdrawals(),
        bridge.next(),
        bridge.age().compareTo(terms.bridge().window().dividedBy(2)) > 0,
        exit.isPresent() && bridge.isFrozen(),
        exit.isPresent() ? Optional.of(readRenewal(exit.get())) : Optional.empty());
  }

  private AnchorRenewal readRenewal(ExitTerms exit) throws IOException {
    return new AnchorRenewal(
        AnchorRenewal.period(exit, updates.hasActivityAbove(bridge.anchorHeight())),
        bridge.anchorTime(),
        StateBridgeContract.l1Seconds(bridge.contract().provider()));
  }

  /**
   * The progress that the bridge contract has confirmed.
   *
   * @param next the index of the first message whose delivery is not confirmed
   * @param isLate whether that message has used half of the bridge's time limit for confirmation
   * @param renewal empty if the bridge has no exit
   */
  private record Confirmed(
      Bytes bridge,
      boolean isOpen,
      long withdrawals,
      long next,
      boolean isLate,
      boolean isFrozen,
      Optional<AnchorRenewal> renewal) {
    /** Returns the renewal if the bridge could be frozen for lack of one. */
    Optional<AnchorRenewal> activeRenewal() {
      return renewal.filter(_ -> isOpen && !isFrozen);
    }

    /** Returns a copy for a later moment, at which L1 has not been read again. */
    Confirmed later() {
      return new Confirmed(
          bridge, isOpen, withdrawals, next, isLate, isFrozen, renewal.map(AnchorRenewal::later));
    }

    /**
     * Returns whether a state is worth the gas of a {@code confirm} call: it opens the bridge for
     * deposits, adds withdrawals, delivers a late message, or replaces an old anchor.
     */
    boolean lacks(BridgeAccess.Account state) {
      long millis = state.block().header().timestampMillis();
      boolean renews = renewal.filter(it -> it.isDue(millis)).isPresent();
      return state
          .position()
          .filter(at -> at.inbox().equals(bridge))
          .filter(at ->
              !isOpen
                  || renews
                  || state.withdrawals() > withdrawals
                  || (isLate && at.next() > next))
          .isPresent();
    }
  }
}

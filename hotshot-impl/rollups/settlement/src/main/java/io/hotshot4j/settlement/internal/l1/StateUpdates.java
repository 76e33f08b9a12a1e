package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.settlement.internal.signing.SigningTarget;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Tells a writer which states to post when it calls the light client directly, without a rollup
 * contract. It posts the last block of each epoch, and then a state whenever the chain has grown,
 * or only when {@link StateDemand} finds one needed. Not thread-safe.
 */
public final class StateUpdates implements Destination {
  /**
   * The pause before asking for signatures. The other members decide and store a block slightly
   * later, and only then sign it.
   */
  private static final Duration HEAD_START = Duration.ofMillis(250);

  /**
   * How often an idle node checks L1 for due confirmations and reorganizations, in each {@link
   * StateDemand#heartbeat} period.
   */
  private static final int READS_PER_HEARTBEAT = 4;

  private final Scheduler scheduler;
  private final SettledHeights.Source node;
  private final Supplier<Certificates> certificates;
  private final Optional<EthereumAddress> onDemand;
  private final SigningTarget signingTarget = new SigningTarget();
  private StateDemand demand = new StateDemand(StateDemand::isIdleEvm);

  // These fields hold what the last round read. Without a heartbeat, each round posts.
  private Optional<Duration> heartbeat = Optional.empty();
  private long settled;
  private long readMillis;

  /**
   * Creates the source of one node's light client updates.
   *
   * @param onDemand if this is a bridge that uses the light client, states are posted only when
   *     needed
   */
  public StateUpdates(
      Scheduler scheduler,
      SettledHeights.Source node,
      Supplier<Certificates> certificates,
      Optional<EthereumAddress> onDemand) {
    this.scheduler = scheduler;
    this.node = node;
    this.certificates = certificates;
    this.onDemand = onDemand;
  }

  /**
   * Replaces the test for blocks without activity, whose default suits an EVM chain. Returns this.
   */
  public StateUpdates idleIf(StateDemand.Idle idle) {
    demand = new StateDemand(idle);
    return this;
  }

  /** Returns the node's chain, or throws if the node is not running. */
  public OwnChain chain() throws IOException {
    return node.chain();
  }

  /** Returns the scheduler whose clock times the posts to L1. */
  public Scheduler scheduler() {
    return scheduler;
  }

  /** Returns the light client's height as {@link #next(Contract)} last saw it. */
  public long settled() {
    return settled;
  }

  /** Returns whether a block above a height may have a request or a message, or end an epoch. */
  boolean hasActivityAbove(long height) throws IOException {
    return demand.lastActivity(chain()) > height;
  }

  @Override
  public long writtenUntil(Contract contract) throws IOException {
    LightClientContract lightClient = new LightClientContract(contract);
    lightClient.requireGenesis(chain().genesis());
    return lightClient.requireNewest("latest").height();
  }

  @Override
  public long heightOf(Batch batch) throws IOException {
    return batch.stateHeight();
  }

  /**
   * Returns how urgent a post is. It is urgent after a forced rejoin or a recovery, until the light
   * client is past {@link ChainGuard#restoredHeight}. Until then, anyone could post a signed state
   * of the lost blocks.
   */
  @Override
  public Urgency urgency(long written) {
    OptionalLong restored = node.restoredHeight();
    if (restored.isEmpty() || written > restored.getAsLong()) {
      return Urgency.NONE;
    }
    try {
      return chain().decidedHeight().getAsLong() > restored.getAsLong()
          ? Urgency.NOW
          : Urgency.EXPECTED;
    } catch (IOException _) {
      return Urgency.EXPECTED; // The node is held, or restarts.
    }
  }

  @Override
  public boolean isIdle() throws IOException {
    if (heartbeat.isEmpty() || demand.isDue(chain(), settled, heartbeat.get())) {
      return false;
    }
    // Go by the wall clock, so that a standby writer does not see work long before others.
    long period = Math.max(1, heartbeat.get().toMillis() / READS_PER_HEARTBEAT);
    return scheduler.currentTimeMillis() / period == readMillis / period;
  }

  @Override
  public Optional<Batch> next(Contract contract) throws IOException, InterruptedException {
    return next(contract, OptionalLong.empty(), _ -> false);
  }

  /**
   * Like {@link #next(Contract)}, for a chosen height instead of the decided one.
   *
   * @param isWanted given the light client's height, whether to post even if the blocks show no
   *     demand
   */
  public Optional<Batch> next(Contract contract, OptionalLong chosen, LongPredicate isWanted)
      throws IOException, InterruptedException {
    OwnChain chain = chain();
    readMillis = scheduler.currentTimeMillis();
    heartbeat = onDemand.isPresent() ? readHeartbeat(contract, onDemand.get()) : Optional.empty();
    LightClientContract lightClient = new LightClientContract(contract);
    Optional<Batch> call =
        new EpochEnds(chain::epochs, certificates.get())
            .next(
                lightClient,
                newest -> {
                  settled = newest;
                  boolean isDue = heartbeat.map(it -> demand.isDue(chain, newest, it)).orElse(true);
                  long height =
                      isDue || urgency(newest) == Urgency.NOW || isWanted.test(newest)
                          ? chosen.orElseGet(() -> top(chain))
                          : 0;
                  scheduler.sleep(height > newest ? HEAD_START : Duration.ZERO);
                  return height;
                });
    if (call.isPresent()) { // Check this last, because collecting the signatures takes time.
      requireInChain(lightClient, lightClient.requireNewest("latest"));
    }
    return call;
  }

  private long top(OwnChain chain) {
    if (chain.tree().isEmpty()) {
      return chain.decidedHeight().getAsLong();
    }
    long top = chain.tree().get().size() - 1;
    return chain.tree().get().covers(top) ? signingTarget.next(settled, top) : 0;
  }

  /** Throws unless the light client's latest state is in the node's chain. */
  void requireInChain(LightClientContract lightClient, LightClientContract.Newest state)
      throws IOException {
    node.comparison().requireBeforePosting(lightClient, state);
  }

  /**
   * Returns the time between an idle chain's states if the inbox is a bridge that uses this light
   * client. Otherwise it returns empty, and states are posted at every interval, because other
   * contracts' escape hatches may rely on regular states.
   */
  private static Optional<Duration> readHeartbeat(Contract lightClient, EthereumAddress inbox)
      throws IOException {
    MessageQueue queue = new MessageQueue(lightClient.provider(), inbox);
    try {
      return queue.exit().isPresent()
              && queue.lightClient().equals(Optional.of(lightClient.address()))
          ? Optional.of(StateDemand.heartbeat(queue.window()))
          : Optional.empty();
    } catch (Contract.Refused _) {
      return Optional.empty(); // The confirm call reports a wrong address.
    }
  }
}

package io.hotshot4j.node.members;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.internal.MemberKeyParser;
import io.hotshot4j.node.internal.NodeAdviceNames;
import io.hotshot4j.node.members.MembersApplication.Applied;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets the members of a network decide on their successors, and raise the limits of a block. One
 * operator {@linkplain #propose proposes} a change, members with more than two thirds of the stake
 * {@linkplain Change#approvedBy approve} it, and one {@linkplain #submit submits} it to a member,
 * which puts it into the headers that it builds. A node holds one submitted change at most, and
 * only in memory.
 *
 * <p>Add one instance to each node, including observers, from the network's first start. The
 * application must read its part of headers with {@link #applicationData}, if it uses that. Its own
 * {@link Application#committee} and {@link Application#limits} have no effect, and are {@linkplain
 * #ignoredCommittee reported}. Thread-safe.
 *
 * <p>{@link #status} is current only if its {@code staleReason()} is empty. {@link #propose} waits
 * up to 10 s for that, and then throws. A state machine that names other members throws under state
 * rules version 3, and is ignored under earlier rules.
 *
 * <p>Pruning needs snapshots, which also hold a pending change, and the addresses of committees of
 * more than 180. Add this extension after any that wraps a snapshot's chunks.
 */
public final class Members implements NodeExtension {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(Members.class);
  private static final long POLL_MILLIS = 250;
  private static final long STALE_MILLIS = 10_000;
  private static final int MAX_CACHED = 16;

  private final ChainFormat format;
  private final LongFunction<Optional<Block>> copies;
  private final Map<Epoch, Roster> rosters = new ConcurrentHashMap<>();

  /** Held while a change is verified, so that a flood of them occupies one thread. */
  private final Object verifying = new Object();

  private final AtomicReference<@Nullable Change> held = new AtomicReference<>();
  private final IgnoredCommitteeWarning ignored = new IgnoredCommitteeWarning();
  private volatile InstantSource clock;
  private volatile Verifier verifier = Ed25519.verifier();
  private volatile Scheduler scheduler = Scheduler.SYSTEM;
  private volatile Optional<L1Source> l1 = Optional.empty();
  private volatile BooleanSupplier keepsAddresses = () -> false;
  private volatile @Nullable Applied applied;
  private volatile @Nullable PublicKey self;
  private volatile @Nullable HotShotNode engine;

  Members(ChainFormat format, LongFunction<Optional<Block>> copies, InstantSource clock) {
    this.format = format;
    this.copies = copies;
    this.clock = clock;
  }

  /** Returns the extension for one node of any application. */
  public static Members create() {
    return create(ChainFormat.GENERAL, _ -> Optional.empty());
  }

  /**
   * Returns the extension for one node of a chain with this format.
   *
   * @param copies finds a decided block by its height, if the node's storage cannot read it
   */
  public static Members create(ChainFormat format, LongFunction<Optional<Block>> copies) {
    return new Members(format, copies, InstantSource.system());
  }

  /**
   * Puts an L1 source's entries (signed batches of L1 messages) into this node's blocks, and
   * refuses client transactions in the namespace reserved for them. Call it before the node starts.
   * The default source is {@link NodeRun#l1Source}. A node without a source still validates
   * entries.
   *
   * @throws IllegalStateException unless the format is {@link ChainFormat#BLOCK_TREE}
   */
  public void followL1(L1Source source) {
    if (format != ChainFormat.BLOCK_TREE) {
      throw new IllegalStateException("in the format " + format + ", the application follows L1");
    }
    l1 = Optional.of(source);
  }

  /**
   * Makes this node refuse to propose, accept or vote for a change that includes a member without
   * an Ethereum address. This applies while the condition holds and all current members have an
   * address. A chain with a bridge needs it: such a member cannot sign the end of its epoch,
   * without which the funds stay locked.
   */
  public void keepAddresses(BooleanSupplier condition) {
    keepsAddresses = Objects.requireNonNull(condition, "condition");
  }

  private void requireAddresses(Roster current, Roster next) {
    if (!next.hasAllAddresses() && current.hasAllAddresses() && keepsAddresses.getAsBoolean()) {
      throw ChangeException.invalid(
          "every member of a chain that follows L1 needs an Ethereum address: use entries from "
              + NodeAdviceNames.MEMBER_ENTRY);
    }
  }

  /**
   * Returns how far a {@link ChainFormat#BLOCK_TREE} chain has followed L1, as of the latest
   * applied block.
   */
  public Optional<L1Position> l1Position() {
    return Optional.ofNullable(applied).flatMap(now -> now.state().position());
  }

  @Override
  public Application wrapApplication(NodeRun run, Application application) {
    verifier = run.crypto().verifier();
    scheduler = run.find(Scheduler.class).orElse(Scheduler.SYSTEM);
    clock = () -> Instant.ofEpochMilli(scheduler.currentTimeMillis());
    Optional<L1Source> ofRun =
        Optional.of(run.l1Source())
            .filter(it -> format == ChainFormat.BLOCK_TREE && !it.equals(L1Source.NONE));
    return wrap(
        application, run.genesis(), run.crypto().signer().publicKey(), run.storage(), ofRun);
  }

  Application wrap(
      Application inner,
      Genesis genesis,
      PublicKey key,
      ConsensusStorage storage,
      Optional<L1Source> ofRun) {
    self = key;
    if (genesis.availability().isDispersed() && !(inner instanceof DispersedApplication)) {
      // Return the application unwrapped, so that the engine sees that it does not support
      // dispersed (erasure-coded) payloads, and refuses it with an explanation.
      return inner;
    }
    MembersStateLoader stored = new MembersStateLoader(format, storage, copies);
    var host =
        new MembersApplication.Host(
            genesis,
            verifier,
            format,
            stored,
            this::onApplied,
            this::partAfter,
            l1.or(() -> ofRun),
            this::requireAddresses,
            ignored);
    if (inner instanceof StreamingSnapshotApplication streaming) {
      return new StreamingMembersApplication(streaming, host);
    }
    return inner instanceof SnapshotApplication whole
        ? new SnapshotMembersApplication(whole, host)
        : new MembersApplication(inner, host);
  }

  @Override
  public void attach(NodeRun run, HotShotNode started) {
    use(started);
    Scheduler.Round round =
        () -> {
          advance();
          return Duration.ofSeconds(1);
        };
    Scheduler.Task timer = scheduler.daemons().repeat("hotshot-members", round);
    run.own(() -> {
      use(null);
      timer.stop();
    });
  }

  void use(@Nullable HotShotNode running) {
    engine = running;
  }

  private void onApplied(Applied next) {
    Applied before = applied;
    applied = next;
    Membership now = next.state().membership();
    if (!now.epoch().equals(before == null ? Epoch.FIRST : before.state().membership().epoch())) {
      OptionalInt index = indexIn(now);
      LOG.get()
          .info(
              "this node is {} in {}",
              index.isPresent() ? "member " + index.getAsInt() : "an observer",
              now);
    }
    advance();
  }

  private OptionalInt indexIn(Membership membership) {
    return membership.committee().indexOf(Objects.requireNonNull(self));
  }

  /**
   * Returns the {@linkplain io.hotshot4j.api.app.BlockDraft#header data that the application has
   * put} into a block's header, without the membership data that this extension adds.
   */
  public Bytes applicationData(BlockHeader header) {
    return format.ownData(header);
  }

  /**
   * Returns the application's part of a stored snapshot that is not streamed.
   *
   * @throws DecodeException if the snapshot lacks valid membership data
   */
  public Bytes applicationSnapshot(Block at, Bytes snapshot, EpochHistory epochs)
      throws DecodeException {
    return MembersSnapshotCodec.split(format, at, snapshot, epochs).own();
  }

  /** Returns the committee after the latest applied block, or empty if the node has not started. */
  public Optional<Committee> committee() {
    return Optional.ofNullable(applied).map(now -> now.state().membership().committee());
  }

  /**
   * Returns a warning while the application names a committee other than the current one, or higher
   * limits, which this extension ignores. The warning ends when they take effect, or the
   * application names the current ones.
   */
  public Optional<String> ignoredCommittee() {
    return ignored.problem();
  }

  /**
   * Returns the current members, followed by the next ones if an approved change is on chain but
   * not yet in effect. Empty before the node starts.
   */
  public List<Roster> currentAndDue() {
    return Optional.ofNullable(applied).map(now -> now.state().rosters()).orElse(List.of());
  }

  /** Returns the members of an epoch with their addresses, if this node knows them. */
  public Optional<Roster> roster(Epoch epoch) {
    Applied now = applied;
    Roster known = rosters.get(epoch);
    if (now == null || known != null) {
      return Optional.ofNullable(known);
    }
    Optional<Roster> found = now.epochs().membership(epoch).flatMap(it -> rosterOf(it, now));
    if (rosters.size() >= MAX_CACHED) {
      rosters.clear();
    }
    found.ifPresent(roster -> rosters.put(epoch, roster));
    return found;
  }

  /**
   * Returns an epoch's members with their addresses. Unlike {@link #roster(Epoch)}, it also works
   * before the node starts, for an epoch of up to 180 members, whose addresses fit in a header.
   */
  public Optional<Roster> roster(Membership of) {
    return roster(of.epoch()).or(() -> MembersStateLoader.roster(format, of, List.of()));
  }

  private Optional<Roster> rosterOf(Membership membership, Applied now) {
    if (membership.equals(now.state().membership())) {
      return Optional.of(now.state().roster());
    }
    if (membership.epoch().equals(Epoch.FIRST)) {
      return Optional.of(now.state().base().first().get());
    }
    return MembersStateLoader.roster(format, membership, now.state().base().unlisted());
  }

  /**
   * Returns a change of the current members or limits, without approvals. It replaces any change
   * that is on chain but not yet in effect. If it changes nothing, it withdraws all earlier
   * changes, including those that are approved and not submitted yet. Waits up to 10 s if the node
   * is {@linkplain ChangeStatus#staleReason out of date}. In a secp256k1 network, keys of 64 bytes
   * are converted.
   *
   * @param lifetime the time for approving and submitting it
   * @throws ChangeException if the network would refuse the change, or the node stays out of date
   * @throws IllegalStateException if the node has not started
   */
  public Change propose(Duration lifetime, Consumer<Proposal> edit) {
    ChangeStatus now = upToDateStatus();
    Membership in = now.membership();
    Proposal proposal =
        new Proposal(
            in.genesis(),
            now.roster(),
            in.protocolVersion(),
            in.limits(),
            key -> MemberKeyParser.parse(key.toString(), verifier));
    edit.accept(proposal);
    now.roster().verifyNew(proposal.roster().seats(), verifier);
    requireAddresses(now.roster(), proposal.roster());
    long number = proposal.number(now.lastNumber(), now.held().map(Change::number).orElse(0L));
    Change change =
        new Change(
            in.domain(),
            in.epoch(),
            in.committee(),
            number,
            now.time().plus(lifetime),
            proposal.roster());
    return proposal.limits().map(change::raisingTo).orElse(change);
  }

  private ChangeStatus upToDateStatus() {
    long begun = clock.millis();
    while (true) {
      ChangeStatus now =
          status().orElseThrow(() -> new IllegalStateException("the node has not started"));
      if (now.staleReason().isEmpty()) {
        return now;
      }
      if (Math.abs(clock.millis() - begun) >= STALE_MILLIS
          || Thread.currentThread().isInterrupted()) {
        throw outOfDate(now.staleReason().get());
      }
      try {
        scheduler.sleep(Duration.ofMillis(POLL_MILLIS));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static ChangeException outOfDate(String reason) {
    return new ChangeException(
        "behind",
        "this node may not know the current members, because %s: wait, or use another node"
            .formatted(reason));
  }

  private Optional<String> staleReason() {
    HotShotNode running = engine;
    return running == null ? Optional.of("it is not running") : running.staleReason();
  }

  /**
   * Submits an approved change to this node, which must be a current member. A change that this
   * node holds, or that is due (completely on chain, but not yet in effect), is accepted again;
   * submit it again if the process restarts before it is due. The cheap checks come first, so that
   * a caller without approvals costs one signature verification.
   *
   * @return false if the node has not started
   * @throws ChangeException if the change is refused
   */
  public boolean submit(Change change) {
    Applied now = applied;
    if (now == null) {
      return false;
    }
    MembersState state = now.state();
    state.requireEpoch(change);
    change.requireQuorum();
    if (state.due().filter(due -> due.descriptor().equals(change.descriptor())).isPresent()) {
      return true;
    }
    requireOpen(change, now);
    if (indexIn(state.membership()).isEmpty()) {
      String stale = staleReason().map(why -> ". It may be out of date, because " + why).orElse("");
      throw new ChangeException(
          "not_a_member",
          "this node is an observer, which builds no blocks: submit the change to a member"
              + stale);
    }
    synchronized (verifying) {
      Change before = held.get();
      if (before == null || !before.isCopyOf(change)) {
        if (before != null && before.number() >= change.number() && isOpen(before, now)) {
          throw new ChangeException(
              "replayed",
              "this node already holds another change, number %d: propose and approve a new one"
                  .formatted(before.number()));
        }
        change.verifyApprovals(verifier);
        MembersState.requirePossible(state.membership(), state.roster(), change.next());
        state.requirePossibleLimits(change.descriptor());
        requireAddresses(state.roster(), change.next());
        state.roster().verifyNew(change.next().seats(), verifier);
        held.set(change);
        LOG.get()
            .info(
                "took change {}, which names {}",
                change.number(),
                change.descriptor().subject(change.next()));
      }
    }
    advance();
    return true;
  }

  /**
   * Throws unless the change can still be put into block headers: it must be for this network and
   * epoch, have a usable sequence number, and not have expired.
   */
  private void requireOpen(Change change, Applied now) {
    now.state().requireEpoch(change);
    if (now.state().transfer().arriving(change.descriptor()).isEmpty()) {
      now.state().requireNext(change.descriptor());
    }
    change.descriptor().requireUnexpired(time(now));
  }

  private boolean isOpen(Change change, Applied now) {
    try {
      requireOpen(change, now);
      return true;
    } catch (ChangeException _) {
      return false;
    }
  }

  /** Returns the timestamp that a block would get now. */
  private long time(Applied now) {
    return Math.max(clock.millis(), now.timeMillis());
  }

  /**
   * Requests a block for the membership change that was submitted to this node. Drops the change if
   * it can no longer be put into a block. Does not block.
   */
  void advance() {
    Change change = held.get();
    Applied now = applied;
    if (change == null || now == null) {
      return;
    }
    if (!isOpen(change, now)) {
      held.compareAndSet(change, null);
      return;
    }
    Optional.ofNullable(engine).ifPresent(HotShotNode::requestBlock);
  }

  /**
   * Returns the membership data for a new header that does not end the epoch: the next part of the
   * change that was submitted to this node, if possible, and otherwise the unchanged state.
   */
  private Bytes partAfter(MembersState parent, BlockStamp stamp) {
    Change change = held.get();
    if (change != null && change.epoch().equals(parent.membership().epoch())) {
      try {
        requireAddresses(parent.roster(), change.next());
        return parent.carrying(change, stamp.proposer().index(), stamp.timestampMillis());
      } catch (ChangeException e) {
        // Leave the change out: an undecided block already has it or a later one, or it has just
        // expired.
        LOG.get().debug("change {} is left out of a block: {}", change.number(), e.getMessage());
      }
    }
    return parent.repeated();
  }

  /** Returns the members and the state of their change, or empty if the node has not started. */
  public Optional<ChangeStatus> status() {
    advance();
    Optional<String> stale = staleReason(); // First, so that the state is at least as recent.
    return Optional.ofNullable(applied).map(now -> statusOf(now, stale));
  }

  private ChangeStatus statusOf(Applied now, Optional<String> stale) {
    MembersState state = now.state();

    return new DefaultChangeStatus(
        stale,
        state.membership(),
        state.roster(),
        Instant.ofEpochMilli(time(now)),
        state.number(),
        state.latest().map(change -> change.descriptor().hash(state.membership())),
        Optional.ofNullable(held.get()),
        state.due().map(MembersState.Complete::roster),
        state.dueLimits(),
        state.due().map(change -> change.descriptor().number()),
        state.due().map(change -> Instant.ofEpochMilli(change.descriptor().expiresMillis())));
  }
}

package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.ReadOnlyStateView;
import io.hotshot4j.state.internal.exec.StateKeyChangeTracker;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.support.internal.chain.SelfTimedBuildMarker;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link StateMachine#check} on requests against the decided state, to admit and prioritize
 * them. No result affects the validity of a block. May be called on any thread except the replica
 * thread.
 */
public final class RequestAdmission implements Screening, SelfTimedBuildMarker, Workers.User {
  /**
   * The time after which a waiting request that another node has forwarded is stale, and ranks
   * behind new requests. A sender that limits its queueing delay never has one wait this long.
   */
  private static final long STALE_NANOS = 30_000_000_000L;

  /**
   * The time after which a waiting request of this node's own callers overtakes forwarded requests
   * of the same priority.
   */
  private static final long LATE_NANOS = 15_000_000_000L;

  /**
   * The number of heights for which this node relies on its last observation of whether blocks are
   * full. A block that it has built itself overrides other leaders' blocks for this long; after
   * that, it may no longer be the leader.
   */
  private static final int FULL_BLOCKS = 256;

  /**
   * The age at which a check is repeated even if the keys that it has read are unchanged. A check
   * may also depend on something outside the state, such as a clock.
   */
  public static final long RECHECK_NANOS = 5_000_000_000L;

  private final StateMachine<?> machine;
  private final VersionedStore versions;
  private final RequestSignatureCache signatures;
  private final Supplier<ExecutionVersions> regime;
  private final Function<Transaction, Optional<String>> objections;
  private final Predicate<PublicKey> heavyClients;
  private final LongSupplier nanoTime;
  private final boolean isChecking;
  private final StateKeyChangeTracker changes = new StateKeyChangeTracker();

  /**
   * Blocks count as full (congested) while the applied height is below this value; 0 if the last
   * observed block was not full.
   */
  private volatile long fullBelow;

  /**
   * Below this height, other leaders' blocks are ignored in estimating whether blocks are full,
   * because this node has recently built one itself.
   */
  private long leadsBelow;

  private volatile Recipients recipients = Recipients.WITHOUT_L1;
  private volatile Workers blockWorkers = Workers.NONE;
  private volatile Workers forwardWorkers = Workers.NONE;
  private volatile Workers spareWorkers = Workers.NONE;

  /**
   * The admission state of a request. {@link RequestSignatureCache} caches one for each valid
   * signature.
   */
  static final class AdmissionState {
    private final Hash id;
    private final long expiry;
    private final int calls;
    private volatile long priority;

    /** The last check of the whole request, if it has accepted all calls. */
    private volatile @Nullable PassedCheck passed;

    /** Whether the request could not run. It is tried last, so that it cannot crowd out others. */
    private volatile boolean isPostponed;

    /** Whether another node has forwarded the request to this one. */
    private volatile boolean isCopy;

    /**
     * The time at which this node, as a leader, first ranked the request for a block; 0 if it has
     * not.
     */
    private long offeredNanos;

    /**
     * The value of {@code StateKeyChangeTracker.round()}, a counter of state updates, when the
     * request was last found to be neither executed nor expired, or 0.
     */
    private int pendingRound;

    AdmissionState(SignedRequest request) {
      this.id = request.id();
      this.expiry = request.expiry();
      this.calls = request.calls().size();
      this.priority = request.calls().isEmpty() ? Long.MAX_VALUE : 0;
    }

    Hash id() {
      return id;
    }

    void forgetCheck() {
      passed = null;
    }
  }

  private record Checked(
      SignedRequest request, long priority, StateKeyChangeTracker.ReadSet reads) {}

  private record PassedCheck(StateKeyChangeTracker.ReadSet reads, long nanos) {}

  /** A verified request, of which a leader needs no more than this unless its block takes it. */
  record Candidate(Transaction encoded, Hash id, int calls, RequestSignatureCache source) {
    SignedRequest decode() throws DecodeException {
      return source.decode(encoded);
    }
  }

  private record Ranked(Candidate request, int group, long priority, boolean isLate) {}

  /**
   * Creates the checks of one node.
   *
   * @param objections returns why a request can never run, and verifies its signature
   */
  RequestAdmission(
      StateMachine<?> machine,
      VersionedStore versions,
      RequestSignatureCache signatures,
      Supplier<ExecutionVersions> regime,
      Function<Transaction, Optional<String>> objections,
      Predicate<PublicKey> heavyClients,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.machine = machine;
    this.versions = versions;
    this.signatures = signatures;
    this.regime = regime;
    this.objections = objections;
    this.heavyClients = heavyClients;
    this.isChecking = hasCheck(machine);
  }

  private static boolean hasCheck(StateMachine<?> machine) {
    try {
      return machine
              .getClass()
              .getMethod("check", StateView.class, Transaction.class, PublicKey.class)
              .getDeclaringClass()
          != StateMachine.class;
    } catch (NoSuchMethodException | LinkageError _) {
      return true; // Reflection is unavailable, so the machine has to be asked.
    }
  }

  /**
   * Sets the known L1 contracts at which ether would be lost, so that admission checks can refuse
   * withdrawals to them.
   */
  public void use(Recipients known) {
    recipients = known;
  }

  @Override
  public void use(Workers blocks, Workers forwards, Workers spare) {
    blockWorkers = blocks;
    forwardWorkers = forwards;
    spareWorkers = spare;
  }

  Workers spareWorkers() {
    return spareWorkers;
  }

  /** Returns the pool for work that a vote or a proposal waits for. */
  Workers blockWorkers() {
    return blockWorkers;
  }

  public StateKeyChangeTracker changes() {
    return changes;
  }

  /**
   * Returns whether the state machine overrides {@code StateMachine.check}, its admission check.
   */
  public boolean isChecking() {
    return isChecking;
  }

  /** Records whether the block that this node has just drafted is full. */
  void onDrafted(BlockHeight height, boolean isFull) {
    leadsBelow = height.value() + FULL_BLOCKS;
    fullBelow = isFull ? leadsBelow : 0;
  }

  /**
   * Records whether another leader's block with calls seemed full. Ignored if this node has drafted
   * a block recently.
   */
  void onExecuted(BlockHeight height, boolean seemsFull) {
    if (height.value() >= leadsBelow) {
      fullBelow = seemsFull ? height.value() + FULL_BLOCKS : 0;
    }
  }

  /**
   * Returns whether blocks are currently considered full: the last recorded block was full, and is
   * fewer than {@code FULL_BLOCKS} heights old.
   */
  public boolean areBlocksFull(BlockHeight applied) {
    return applied.value() < fullBelow;
  }

  /**
   * Returns whether a client's calls have recently taken so long that this node, as a leader,
   * proposes them separately from those of other clients.
   */
  public boolean isHeavy(PublicKey client) {
    return heavyClients.test(client);
  }

  /** Returns the result of the machine's check for each call. Throws if the backend fails. */
  public List<Admission> check(PublicKey client, List<Transaction> calls) {
    return check(client, calls, changes.newReadSet());
  }

  /**
   * Returns the result of the machine's check for each call, and records the keys that the checks
   * read in {@code reads}.
   */
  public List<Admission> check(
      PublicKey client, List<Transaction> calls, StateKeyChangeTracker.ReadSet reads) {
    if (isChecking) {
      try (VersionedStore.Pin pin = versions.pin()) {
        StateVersion state = pin.version();
        // During a migration, accept all calls unchecked: no version of the state machine can read
        // a half-migrated state.
        if (!ExecutionVersions.of(state.trie()).isMigrating()) {
          return calls.stream()
              .map(call ->
                  ReadOnlyStateView.check(
                      machine,
                      state.trie(),
                      state.height(),
                      state.millis(),
                      call,
                      client,
                      reads,
                      recipients))
              .toList();
        }
      }
    }
    return Collections.nCopies(calls.size(), Admission.accept());
  }

  /** Returns the priority of a request: the lowest priority among its calls. */
  public static long priority(List<Admission> answers) {
    return answers.stream().mapToLong(Admission::priority).min().orElse(Long.MAX_VALUE);
  }

  @Override
  public long priority(Transaction pending) {
    AdmissionState admissionState = signatures.standing(pending);
    return admissionState == null ? 0 : admissionState.priority;
  }

  /** Returns whether a request has calls, and all of them are refused. */
  public static boolean isRefused(List<Admission> answers) {
    return !answers.isEmpty() && answers.stream().noneMatch(Admission::isAccepted);
  }

  /**
   * Records the check of a verified request: the priority with which this node includes it in its
   * blocks, and the keys that must change before a leader checks it again.
   *
   * @param priority the lowest of its calls, which is {@code Long.MIN_VALUE} if one is refused
   * @param reads null unless the check has covered all calls
   */
  public void onChecked(
      SignedRequest request, long priority, StateKeyChangeTracker.@Nullable ReadSet reads) {
    AdmissionState admissionState =
        isChecking && !request.calls().isEmpty() ? signatures.standing(request.encoded()) : null;
    if (admissionState != null) {
      admissionState.priority = priority;
      admissionState.passed =
          reads == null || priority == Long.MIN_VALUE
              ? null
              : new PassedCheck(reads, nanoTime.getAsLong());
    }
  }

  /**
   * Returns the forwarded requests that pass the machine's check and have a valid signature. The
   * check runs first, so that a refusal costs little.
   */
  @Override
  public List<Transaction> admitted(List<Transaction> forwarded) {
    List<List<Transaction>> parts = new ArrayList<>();
    List<Runnable> tasks = new ArrayList<>();
    for (var batch : RequestSignatureCache.batches(forwarded, Eip712RequestCodec::matches)) {
      List<Transaction> part = new ArrayList<>();
      parts.add(part);
      tasks.add(() -> admit(batch, part));
    }
    forwardWorkers.runAll(tasks);
    return parts.stream().flatMap(List::stream).toList();
  }

  private void admit(List<Transaction> forwarded, List<Transaction> admitted) {
    List<Checked> accepted =
        forwarded.stream().map(this::accepted).flatMap(Optional::stream).toList();
    signatures.verifyAll(accepted.stream().map(Checked::request).toList());
    for (Checked each : accepted) {
      if (objections.apply(each.request().encoded()).isEmpty()) {
        onChecked(each.request(), each.priority(), each.reads());
        Optional.ofNullable(signatures.standing(each.request().encoded()))
            .ifPresent(it -> it.isCopy = true);
        admitted.add(each.request().encoded());
      }
    }
  }

  private Optional<Checked> accepted(Transaction forwarded) {
    try {
      SignedRequest request = signatures.decode(forwarded);
      if (regime.get().objectionTo(request).isPresent()) {
        return Optional.empty();
      }
      StateKeyChangeTracker.ReadSet reads = changes.newReadSet();
      List<Admission> answers =
          isChecking ? check(request.client(), request.calls(), reads) : List.of();
      return isRefused(answers)
          ? Optional.empty()
          : Optional.of(new Checked(request, priority(answers), reads));
    } catch (DecodeException _) {
      return Optional.empty();
    }
  }

  @Override
  public List<Runnable> prepare(Payload payload) {
    // Verify signatures in advance only up to the cost MAX_WEIGHT. Verifying the rest counts
    // against the voter's time limit. A costlier block is not rejected, because it may come from
    // an honest leader of release 3, which has no such limit.
    List<Transaction> all = L1EntryCodec.requests(payload.transactions());
    int count = 0;
    for (int weight = 0; count < all.size() && weight < BlockAssembler.MAX_WEIGHT; count++) {
      weight += Eip712RequestCodec.weight(all.get(count));
    }
    return signatures.verifications(all.subList(0, count));
  }

  /**
   * Sorts pending requests for a block: new requests first, then those that could not run before
   * and forwarded ones that have waited too long, each group by last known priority and age. Those
   * with a refused call come last, because a request that skips a call must be the last in its
   * block.
   */
  List<Candidate> inOrder(List<Transaction> pending, long nowNanos) throws DecodeException {
    List<Ranked> all = new ArrayList<>(pending.size());
    for (Transaction each : pending) {
      all.add(rank(each, nowNanos));
    }
    all.sort(
        Comparator.comparingInt(Ranked::group)
            .thenComparing(Comparator.comparingLong(Ranked::priority).reversed())
            .thenComparing(each -> !each.isLate()));
    List<Candidate> sorted = new ArrayList<>(all.stream().map(Ranked::request).toList());
    orderPostponed(all, sorted);
    return sorted;
  }

  /**
   * Lets each client's postponed requests of one priority swap places, so that they are in the
   * order of their expiries and sequence numbers. That is usually the order in which they were
   * signed, and so the one in which they can all run in one block.
   */
  private static void orderPostponed(List<Ranked> ranked, List<Candidate> sorted)
      throws DecodeException {
    record Owner(PublicKey client, long priority) {}
    record Place(int index, SignedRequest request) {}
    Map<Owner, List<Place>> byOwner = new HashMap<>();
    for (int i = 0; i < ranked.size(); i++) {
      if (ranked.get(i).group() == 1) {
        SignedRequest request = sorted.get(i).decode();
        byOwner
            .computeIfAbsent(
                new Owner(request.client(), ranked.get(i).priority()), _ -> new ArrayList<>())
            .add(new Place(i, request));
      }
    }
    Comparator<SignedRequest> asSigned =
        Comparator.comparingLong(SignedRequest::expiry).thenComparingLong(SignedRequest::sequence);
    for (List<Place> places : byOwner.values()) {
      var next = places.stream().sorted(Comparator.comparing(Place::request, asSigned)).iterator();
      places.forEach(each -> sorted.set(each.index(), ranked.get(next.next().index()).request()));
    }
  }

  /**
   * Returns why a pending request can no longer run, or empty. Skips {@code lookUp} if the request
   * has not expired and cannot have run since the last look-up, because the pool asks about its
   * whole backlog after each block. Runs on the application thread.
   */
  public Optional<String> objectionToPending(
      Transaction pending, Supplier<Optional<String>> lookUp) {
    AdmissionState known = signatures.standing(pending);
    if (known != null
        && known.pendingRound != 0
        && versions.current().millis() < known.expiry
        && !changes.mayHaveRun(known.expiry, known.id, known.pendingRound)) {
      return Optional.empty();
    }
    Optional<String> objection = lookUp.get();
    if (known != null && objection.isEmpty()) {
      known.pendingRound = changes.round();
    }
    return objection;
  }

  /**
   * Computes a request's sort key for {@code inOrder}. Stale forwarded requests are demoted and
   * long-waiting local ones promoted, so that a peer that forwards more than the network can run
   * does not delay all other calls.
   */
  private Ranked rank(Transaction pending, long nowNanos) throws DecodeException {
    AdmissionState known = signatures.standing(pending);
    AdmissionState state = known != null ? known : new AdmissionState(signatures.open(pending));
    if (state.offeredNanos == 0) {
      state.offeredNanos = nowNanos;
    }
    long waited = nowNanos - state.offeredNanos;
    long priority = state.priority;
    boolean isStale = state.isCopy && waited > STALE_NANOS;
    int group = priority == Long.MIN_VALUE ? 2 : state.isPostponed || isStale ? 1 : 0;
    boolean isLate = group == 0 && !state.isCopy && waited > LATE_NANOS;
    return new Ranked(
        new Candidate(pending, state.id, state.calls, signatures), group, priority, isLate);
  }

  /**
   * Returns whether the machine now refuses a call, in which case a leader must skip it. Unless the
   * last check still holds, it checks the call again, and updates the request's priority.
   */
  boolean refuses(SignedRequest request, int call) {
    if (!isChecking || isStillAccepted(request)) {
      return false;
    }
    Admission answer = check(request.client(), List.of(request.calls().get(call))).getFirst();
    if (call == 0 || answer.priority() < priority(request.encoded())) {
      onChecked(request, answer.priority(), null);
    }
    return !answer.isAccepted();
  }

  private boolean isStillAccepted(SignedRequest request) {
    AdmissionState known = signatures.standing(request.encoded());
    PassedCheck last = known == null ? null : known.passed;
    return last != null
        && !last.reads().mayHaveChanged()
        && nanoTime.getAsLong() - last.nanos() < RECHECK_NANOS;
  }

  /** Notes that this node has tried a request as a leader, and it could not run. */
  void onPostponed(SignedRequest request) {
    AdmissionState admissionState = signatures.standing(request.encoded());
    if (admissionState != null) {
      admissionState.isPostponed = true;
    }
  }

  /** Returns whether this node has tried a request as a leader, and it could not run. */
  public boolean isPostponed(SignedRequest request) {
    AdmissionState admissionState = signatures.standing(request.encoded());
    return admissionState != null && admissionState.isPostponed;
  }
}

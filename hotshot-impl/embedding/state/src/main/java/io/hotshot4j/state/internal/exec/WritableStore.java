package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.machine.Store;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The store that a state machine is given. */
final class WritableStore extends ReadOnlyStateView implements Store {
  private static final int MAX_EVENT_BYTES = 1 << 20;
  private static final int EVENT_OVERHEAD = 64;

  /**
   * Counts the block's calls, L1 messages and hooks (such as {@code beginBlock}) that have done
   * something that later state rules refuse, by kind of operation.
   */
  final Map<OperationRefusedByRules3, Integer> tolerated =
      new EnumMap<>(OperationRefusedByRules3.class);

  private final Set<OperationRefusedByRules3> toleratedInCall =
      EnumSet.noneOf(OperationRefusedByRules3.class);
  private final Genesis genesis;
  private final CommitteeTable committees;
  private final ExecutionVersions regime;
  private final List<Event> events = new ArrayList<>();
  private Optional<PublicKey> client = Optional.empty();
  private int keptEvents;
  private long eventBytes;

  WritableStore(
      WriteOverlay overlay,
      Genesis genesis,
      BlockHeight height,
      long millis,
      WorkMeter meter,
      CommitteeTable committees,
      ExecutionVersions regime) {
    super(overlay, height, millis, meter);
    this.genesis = genesis;
    this.committees = committees;
    this.regime = regime;
  }

  /**
   * Prepares the store for a client's call or, if {@code sender} is empty, for another method of
   * the state machine, such as {@code beginBlock}.
   */
  void begin(Optional<PublicKey> sender, long workLimit) {
    client = sender;
    events.clear();
    toleratedInCall.clear();
    keptEvents = 0;
    eventBytes = 0;
    overlay.begin();
    meter.begin(workLimit);
  }

  /**
   * Ends the current call or hook, rolls back the writes and events that its status does not keep,
   * and returns the remaining events.
   */
  List<Event> end(CallResult.Status status) {
    if (status != CallResult.Status.LATER) {
      toleratedInCall.forEach(this::count);
    }
    if (status == CallResult.Status.DONE) {
      return events.isEmpty() ? List.of() : List.copyOf(events);
    }
    boolean runsAgain = status == CallResult.Status.LATER;
    overlay.rollBack(runsAgain);
    return List.copyOf(events.subList(0, runsAgain ? 0 : keptEvents));
  }

  void count(OperationRefusedByRules3 what) {
    tolerated.merge(what, 1, Integer::sum);
  }

  private void refuse(OperationRefusedByRules3 what, Function<String, RuntimeException> exception) {
    if (regime.hasThirdRules()) {
      throw exception.apply("the state rules refuse " + what);
    }
    toleratedInCall.add(what);
  }

  @Override
  public Genesis genesis() {
    return genesis;
  }

  @Override
  public int machineVersion() {
    return regime.machineVersion();
  }

  @Override
  public void charge(long units) {
    overlay.requireOpen();
    if (units < 0) {
      throw new IllegalArgumentException("a charge must not be negative: " + units);
    }
    meter.charge(units);
  }

  @Override
  public long workUsed() {
    return meter.used();
  }

  @Override
  public void keep() {
    meter.requireNotStopped();
    overlay.keep();
    keptEvents = events.size();
  }

  @Override
  public void emit(String type, Bytes data) {
    overlay.requireOpen();
    meter.write(data.length());
    if (eventBytes + EVENT_OVERHEAD + data.length() > MAX_EVENT_BYTES) {
      throw new IllegalStateException(
          "the events of a call may have at most "
              + MAX_EVENT_BYTES
              + " bytes; emit fewer or smaller ones");
    }
    events.add(new Event(type, Bytes.wrap(data.toByteArray())));
    eventBytes += EVENT_OVERHEAD + data.length();
  }

  @Override
  public void put(Bytes key, Bytes value) {
    requireAtMost("key", key, MAX_KEY_BYTES);
    requireAtMost("value", value, MAX_VALUE_BYTES);
    // The value may be a slice, which would keep its whole block in memory.
    set(key, Optional.of(Bytes.wrap(value.toByteArray())));
  }

  @Override
  public void delete(Bytes key) {
    if (key.length() <= MAX_KEY_BYTES) {
      set(key, Optional.empty());
    } else {
      meter.write(0);
    }
  }

  @Override
  public Optional<String> objectionToRecipient(Bytes to) {
    // Accept every withdrawal recipient while a block executes, even if the state machine calls its
    // admission check there: nodes may differ in which recipients they refuse, and would diverge.
    return Optional.empty();
  }

  @Override
  public Optional<String> objectionToAccount(Bytes account) {
    return Optional.empty();
  }

  @Override
  public long withdraw(Bytes to, long gwei) {
    overlay.requireOpen();
    meter.charge(WorkMeter.WITHDRAWAL);
    requireRoom();
    if (account.isBridge(to)) {
      refuse(OperationRefusedByRules3.RECIPIENT, IllegalArgumentException::new);
    }
    return account.withdraw(to, gwei).index();
  }

  @Override
  public void nameCommittee(Committee next) {
    admit(next);
    committees.name(next);
  }

  @Override
  public boolean approveCommittee(Committee next) {
    admit(next);
    return committees.approve(approver(), next);
  }

  @Override
  public void nameLimits(BlockLimits next) {
    overlay.requireOpen();
    meter.write(0);
    committees.name(next);
  }

  @Override
  public boolean approveLimits(BlockLimits next) {
    overlay.requireOpen();
    meter.write(0);
    return committees.approve(approver(), next);
  }

  private PublicKey approver() {
    return client.orElseThrow(
        () -> new IllegalArgumentException("only a call has a client that can approve"));
  }

  private void admit(Committee next) {
    overlay.requireOpen();
    // Charge one write for each member, because validating a key takes about as long.
    next.members().forEach(_ -> meter.write(0));
    if (committees.isOverridden(next)) {
      refuse(OperationRefusedByRules3.COMMITTEE, IllegalStateException::new);
    }
  }

  private void set(Bytes key, Optional<Bytes> value) {
    overlay.requireOpen();
    meter.write(key.length() + (long) value.orElse(Bytes.EMPTY).length());
    requireRoom();
    overlay.set(KeySpace.APPLICATION.key(key), value);
  }

  private void requireRoom() {
    if (height().isAfter(BlockHeight.GENESIS) && overlay.bytesSinceBegin() >= MAX_WRITTEN_BYTES) {
      throw new IllegalStateException(
          "a transaction cannot write any more after " + MAX_WRITTEN_BYTES + " bytes; split it");
    }
  }

  private static void requireAtMost(String what, Bytes bytes, int limit) {
    if (bytes.length() > limit) {
      throw new IllegalArgumentException(
          "a " + what + " may have at most " + limit + " bytes, not " + bytes.length());
    }
  }
}

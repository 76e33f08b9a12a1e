package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.typed.TableScan;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Query;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The application's key space, read-only. */
public class ReadOnlyStateView implements StateView, TableScan.View {
  private static final int MAX_QUERY_BYTES = 8 << 20;

  final WriteOverlay overlay;
  final WorkMeter meter;
  final BridgeLedger account;
  private final BlockHeight height;
  private final long millis;

  /** Collects the keys that an admission check reads; null outside such a check. */
  private StateKeyChangeTracker.@Nullable ReadSet reads;

  private Recipients recipients = Recipients.WITHOUT_L1;

  ReadOnlyStateView(WriteOverlay overlay, BlockHeight height, long millis, WorkMeter meter) {
    this.millis = millis;
    this.overlay = overlay;
    this.height = height;
    this.meter = meter;
    this.account = new BridgeLedger(overlay);
  }

  /** Runs a query on a trie. */
  public static <T> T run(
      Trie trie, BlockHeight height, long millis, Function<StateView, T> query) {
    WriteOverlay overlay = new WriteOverlay(trie);
    try {
      T result =
          query.apply(new ReadOnlyStateView(overlay, height, millis, new WorkMeter(() -> false)));
      overlay.requireHealthy();
      return result;
    } finally {
      overlay.close();
    }
  }

  /**
   * Asks a machine whether to admit a transaction, with the work limit of a call. Any failure of
   * the machine is a refusal, but a failure of the backend is thrown.
   */
  public static Admission check(
      StateMachine<?> machine,
      Trie trie,
      BlockHeight height,
      long millis,
      Transaction transaction,
      PublicKey client,
      StateKeyChangeTracker.ReadSet reads,
      Recipients recipients) {
    WriteOverlay overlay = new WriteOverlay(trie);
    try {
      var state = new ReadOnlyStateView(overlay, height, millis, new WorkMeter(() -> false));
      state.reads = reads;
      state.recipients = recipients;
      state.meter.begin(machine.workLimits(state.machineVersion()).perCall());
      Admission answer = machine.check(state, transaction, client);
      state.meter.requireNotStopped();
      overlay.requireHealthy();
      return Objects.requireNonNull(answer, "check returned null");
    } catch (Throwable e) {
      // Failure policy: an admission check is local to this node, so any failure may be treated as
      // a refusal.
      overlay.requireReadable();
      return Admission.refuse(e.toString());
    } finally {
      overlay.close();
    }
  }

  /** Answers a query with the work limit of a call. A failure of the backend is thrown as it is. */
  public <A> A answer(StateMachine<?> machine, Query<A> query) {
    meter.begin(machine.workLimits(machineVersion()).perCall());
    meter.limitReads(MAX_QUERY_BYTES);
    try {
      A answer = query.answer(this);
      meter.requireNotStopped();
      overlay.requireHealthy();
      return Objects.requireNonNull(answer, "the answer is null; use Optional for a missing value");
    } catch (Throwable e) {
      // Failure policy: an untrusted client chooses the query's arguments, and is told why the
      // query failed.
      overlay.requireReadable();
      var failure =
          new RequestException(RequestException.Reason.THREW, false, "the query has failed: " + e);
      failure.initCause(e);
      throw failure;
    }
  }

  /** Returns the state that this view reads. */
  public Trie trie() {
    return overlay.base();
  }

  private void dependOnAll() {
    overlay.dependOnAll();
    if (reads != null) {
      reads.addAll();
    }
  }

  @Override
  public BlockHeight height() {
    dependOnAll();
    return height;
  }

  @Override
  public Instant time() {
    dependOnAll();
    return Instant.ofEpochMilli(millis);
  }

  @Override
  public int machineVersion() {
    return ExecutionVersions.decode(overlay.get(KeySpace.REGIME.prefix())).machineVersion();
  }

  /** Returns whether a migration has begun in this state, and has not ended. */
  public boolean isMigrating() {
    return ExecutionVersions.decode(overlay.get(KeySpace.REGIME.prefix())).isMigrating();
  }

  @Override
  public Optional<L1Position> l1Position() {
    dependOnAll();
    Optional<L1Position> position = L1ProgressTable.position(overlay);
    meter.read(0);
    return position;
  }

  @Override
  public Optional<BlockHeight> l1Failure(long index) {
    dependOnAll();
    Optional<BlockHeight> height = L1ProgressTable.failure(overlay, index);
    meter.read(0);
    return height;
  }

  @Override
  public long bridgedGwei() {
    dependOnAll();
    long held = account.held();
    meter.read(0);
    return held;
  }

  @Override
  public Optional<String> objectionToRecipient(Bytes to) {
    // Do not record this read as a dependency of the admission check: only the address of the L1
    // inbox contract is used, which stays the same as the chain advances on L1.
    return recipients.objectionTo(to, L1ProgressTable.position(overlay).map(L1Position::inbox));
  }

  @Override
  public Optional<String> objectionToAccount(Bytes account) {
    if (account.length() != EthereumAddress.LENGTH) {
      meter.write(0); // Validating a key takes about as long, and a call may name thousands.
    }
    return recipients.objectionToAccount(
        account, L1ProgressTable.position(overlay).map(L1Position::inbox), Ed25519.verifier());
  }

  @Override
  public Stream<Withdrawal> withdrawals(Bytes to, long fromIndex) {
    dependOnAll();
    Stream<Withdrawal> all = account.withdrawals(to, fromIndex);
    meter.read(0);
    return all.map(each -> {
      meter.read(0); // Charge for the recipient index's entry.
      meter.read(0); // Charge for the withdrawal itself.
      return each;
    });
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Bytes whole = KeySpace.APPLICATION.key(key);
    if (reads != null) {
      reads.add(whole);
    }
    Optional<Bytes> value = overlay.get(whole);
    meter.read(key.length() + (long) value.orElse(Bytes.EMPTY).length());
    return value;
  }

  @Override
  public Stream<Map.Entry<Bytes, Bytes>> scan(Bytes prefix, Bytes from) {
    return metered(
        overlay.scan(KeySpace.APPLICATION.key(prefix), KeySpace.APPLICATION.key(from)),
        prefix,
        from);
  }

  @Override
  public Stream<Map.Entry<Bytes, Bytes>> scanBackward(Bytes prefix, Bytes before) {
    Optional<Bytes> bound = Optional.of(KeySpace.APPLICATION.key(before));
    return metered(overlay.scanBackward(KeySpace.APPLICATION.key(prefix), bound), prefix, before);
  }

  @Override
  public Stream<Map.Entry<Bytes, Bytes>> scanBackward(Bytes prefix) {
    return metered(
        overlay.scanBackward(KeySpace.APPLICATION.key(prefix), Optional.empty()), prefix, prefix);
  }

  @Override
  public Stream<Map.Entry<Bytes, Bytes>> scanTable(
      Bytes prefix, Optional<Bytes> bound, boolean isBackward) {
    overlay.requireOpen();
    Bytes whole = KeySpace.APPLICATION.key(prefix);
    Stream<Map.Entry<Bytes, Bytes>> rows =
        TableScan.of(
            whole,
            bound.map(KeySpace.APPLICATION::key),
            isBackward,
            (key, backward) ->
                backward ? overlay.scanBackward(whole, Optional.of(key)) : overlay.scan(whole, key),
            overlay::changes);
    meter.charge(bound.map(TableScan::extraWork).orElse(0));
    return metered(rows, prefix, bound.orElse(prefix))
        .map(row -> {
          meter.charge(TableScan.extraWork(row.getKey()));
          return row;
        });
  }

  private Stream<Map.Entry<Bytes, Bytes>> metered(
      Stream<Map.Entry<Bytes, Bytes>> entries, Bytes prefix, Bytes bound) {
    dependOnAll();
    meter.read(prefix.length() + (long) bound.length());
    return entries.map(each -> {
      Bytes key = each.getKey().slice(1, each.getKey().length() - 1);
      meter.read(key.length() + (long) each.getValue().length());
      return Map.entry(key, each.getValue());
    });
  }
}

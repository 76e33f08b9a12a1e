package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.runtimesim.app.History.Seen;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.typed.TypedMachine;
import java.lang.reflect.RecordComponent;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Compares the outcomes of a state machine, because the state commitment omits some of them. */
sealed class CheckedStateMachine<R> implements StateMachine<R> permits CheckedTypedMachine {
  private static final List<Class<?>> VALUES =
      List.of(
          String.class,
          Number.class,
          Boolean.class,
          Character.class,
          Enum.class,
          UUID.class,
          Temporal.class,
          Hash.class);
  private static final int MAX_DEPTH = 8;

  private final StateMachine<R> machine;
  private final Member<?> member;
  private final History history;

  /** Identifies the block that is being executed, and its transactions that have taken effect. */
  private Hash position = Hash.ZERO;

  CheckedStateMachine(StateMachine<R> machine, Member<?> member, History history) {
    this.machine = machine;
    this.member = member;
    this.history = history;
  }

  static <R> CheckedStateMachine<R> of(StateMachine<R> machine, Member<?> member, History history) {
    return machine instanceof TypedMachine<?, R> typed
        ? new CheckedTypedMachine<>(typed, member, history)
        : new CheckedStateMachine<>(machine, member, history);
  }

  /** Adds the checks to the application that runs this machine. */
  CheckedApplication checking(StreamingSnapshotApplication application) {
    return new CheckedStreamingApplication(application, member, history) {
      @Override
      void beforeBlock(Hash parent, View view) {
        position = new CanonicalWriter(40).hash(parent).i64(view.value()).sha256();
      }
    };
  }

  @Override
  public void genesis(Store state) {
    machine.genesis(state);
  }

  @Override
  public Admission check(StateView state, Transaction transaction, PublicKey client)
      throws Exception {
    return machine.check(state, transaction, client);
  }

  @Override
  public void beginBlock(Store state, BlockInfo block) throws Exception {
    machine.beginBlock(state, block);
  }

  @Override
  public void endBlock(Store state, BlockInfo block) throws Exception {
    machine.endBlock(state, block);
  }

  /** The state commitment covers whether a message has failed. */
  @Override
  public void onL1Message(Store state, L1Message message, BlockInfo block) throws Exception {
    advanceTo(message);
    try {
      machine.onL1Message(state, message, block);
      history.hasHandled = true;
    } catch (Exception | Error e) {
      // Failure policy: only noted, for the report of a run in which no message succeeds.
      history.lastMessageFailure = e.toString();
      throw e;
    }
  }

  private void advanceTo(L1Message message) {
    position = new CanonicalWriter(40).hash(position).i64(message.index()).sha256();
  }

  @Override
  public WorkLimits workLimits(int machineVersion) {
    return machine.workLimits(machineVersion);
  }

  @Override
  public Optional<Class<? extends R>> resultType(int machineVersion) {
    return machine.resultType(machineVersion);
  }

  @Override
  public int machineVersion() {
    return machine.machineVersion();
  }

  @Override
  public boolean migrate(Store state, BlockInfo block) throws Exception {
    return machine.migrate(state, block);
  }

  @Override
  public Outcome<R> execute(Store state, Transaction transaction, BlockInfo block)
      throws Exception {
    block.l1Message().ifPresent(this::advanceTo);
    Hash call =
        new CanonicalWriter(128)
            .hash(position)
            .i64(block.time().toEpochMilli())
            .bytes(block.client().encoded())
            .hash(transaction.hash())
            .sha256();
    Outcome<R> outcome;
    try {
      outcome = machine.execute(state, transaction, block);
    } catch (Exception e) {
      // Failure policy: an outcome like any other. The JVM may omit the message of a frequent one.
      compare(call, transaction, block, "threw " + e.getClass().getName());
      noteFailure(block, e.toString());
      throw e;
    } catch (VirtualMachineError | LinkageError e) {
      // Failure policy: recorded here, because a leader only logs it and skips the request.
      member.broke(Rule.NO_FAILURE, block.height().value(), "execute failed: " + e, e);
      throw e;
    }
    compare(call, transaction, block, "returned " + describe(outcome, 0));
    if (outcome instanceof Outcome.Done<R>) {
      position = call;
      history.hasDone |= block.l1Message().isEmpty();
      history.hasHandled |= block.l1Message().isPresent();
    } else {
      noteFailure(block, describe(outcome, 0));
    }
    return outcome;
  }

  private void noteFailure(BlockInfo block, String reason) {
    if (block.l1Message().isPresent()) {
      history.lastMessageFailure = reason;
    } else {
      history.lastFailure = reason;
    }
  }

  private void compare(Hash call, Transaction transaction, BlockInfo block, String outcome) {
    Seen<String> first = history.outcomes.putIfAbsent(call, new Seen<>(member.index(), outcome));
    if (first == null) {
      history.observed.add("at height " + block.height() + ", " + transaction + " " + outcome);
    }
    if (first != null && !first.value().equals(outcome)) {
      member.broke(
          Rule.DETERMINISM,
          block.height().value(),
          "for %s at the same place in the same block\nnode %d %s\nnode %d then %s"
              .formatted(transaction, first.node(), first.value(), member.index(), outcome));
    }
  }

  /** Leaves out unknown types, whose {@code equals} and {@code toString} may use identity. */
  private static String describe(@Nullable Object value, int depth) {
    if (value == null || VALUES.stream().anyMatch(type -> type.isInstance(value))) {
      return String.valueOf(value);
    } else if (value instanceof Bytes bytes) {
      return bytes.toHex();
    } else if (value instanceof byte[] bytes) {
      return Bytes.wrap(bytes).toHex();
    } else if (value instanceof Optional<?> optional) {
      return describe(optional.stream().toList(), depth);
    } else if (value instanceof List<?> list && depth < MAX_DEPTH) {
      return list.stream().map(each -> describe(each, depth + 1)).toList().toString();
    } else if (value instanceof Record fields) {
      return value.getClass().getSimpleName() + describe(components(fields), depth);
    }
    return "?";
  }

  private static List<?> components(Record value) {
    List<Object> found = new ArrayList<>();
    for (RecordComponent component : value.getClass().getRecordComponents()) {
      var accessor = component.getAccessor();
      try {
        found.add(accessor.trySetAccessible() ? accessor.invoke(value) : "?");
      } catch (ReflectiveOperationException _) {
        found.add("?");
      }
    }
    return found;
  }
}

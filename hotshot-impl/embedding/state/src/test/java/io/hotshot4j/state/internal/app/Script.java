package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A state machine whose transactions are commands, separated by semicolons. */
public final class Script implements StateMachine<String> {
  /** Counts the calls of {@link #execute}. */
  public final AtomicInteger executions = new AtomicInteger();

  /** What the command "local" writes, which differs between nodes. */
  private final long local;

  /** The migration to each later version takes three blocks. */
  public int version = 1;

  public Script(long local) {
    this.local = local;
  }

  @Override
  public int machineVersion() {
    return version;
  }

  @Override
  public boolean migrate(Store state, BlockInfo block) {
    return state.add("migrated", 1) % 3 == 0;
  }

  @Override
  public void genesis(Store state) {
    state.putLong("initial", 7);
  }

  @Override
  public Outcome<String> execute(Store state, Transaction transaction, BlockInfo block)
      throws Exception {
    executions.incrementAndGet();
    Object result = "";
    for (String command : transaction.utf8().split("; ")) {
      String[] words = command.split(" ");
      if (words[0].equals("never")) {
        return Outcome.never("as asked");
      } else if (!words[0].equals("await")) {
        result = run(words, state, block);
      } else if (state.get(words[1]).isEmpty()) {
        return Outcome.later();
      }
    }
    return Outcome.done(result.toString());
  }

  /** A message is a script too. Version 2 throws an exception where version 1 has an error. */
  @Override
  public void onL1Message(Store state, L1Message message, BlockInfo block) throws Exception {
    try {
      execute(state, Transaction.of(message.data()), block);
    } catch (AssertionError e) {
      if (state.machineVersion() == 1) {
        throw e;
      }
      throw new IllegalArgumentException("not supported", e);
    }
  }

  /** Returns the address on L1 that the command "pay" means by a number from 0 to 255. */
  public static Bytes address(int number) {
    return Bytes.ofHex("%02x".formatted(number).repeat(20));
  }

  private static long recurse(int depth) {
    return depth == 0 ? 0 : 1 + recurse(depth - 1);
  }

  private Object run(String[] words, Store state, BlockInfo block) throws IOException {
    return switch (words[0]) {
      case "add" -> state.add(words[1], Long.parseLong(words[2]));
      case "local" -> state.add("local", local);
      case "fill" -> {
        state.put(words[1], Bytes.wrap(new byte[Integer.parseInt(words[2])]));
        yield "";
      }
      case "emit" -> {
        state.emit(words[1], Bytes.ofUtf8(words[2]));
        yield "";
      }
      case "keep" -> {
        state.keep();
        yield "";
      }
      case "flood" -> {
        state.emit("", Bytes.wrap(new byte[1_000_000]));
        yield "";
      }
      case "clear" -> {
        state.scan(words[1]).forEach(entry -> state.delete(entry.getKey()));
        yield "";
      }
      case "keys" -> state.scan(words[1]).map(entry -> entry.getKey().utf8()).toList();
      case "swallow" -> {
        try {
          yield state.getLong(words[1]);
        } catch (RuntimeException _) {
          yield "swallowed";
        }
      }
      case "info" ->
          List.of(block.height(), block.time(), block.proposer().index(), block.client());
      case "l1" -> state.add("l1", state.l1Position().orElseThrow().next());
      case "pay" -> state.withdraw(address(Integer.parseInt(words[1])), Long.parseLong(words[2]));
      case "approve" -> state.approveCommittee(Driver.committee(Integer.parseInt(words[1])));
      case "name" -> {
        state.nameCommittee(Driver.committee(Integer.parseInt(words[1])));
        yield "";
      }
      case "work" -> {
        state.charge(Long.parseLong(words[1]));
        yield "";
      }
      case "recurse" -> recurse(Integer.parseInt(words[1]));
      case "spin" -> {
        for (int i = Integer.parseInt(words[1]); i > 0; i--) {
          executions.incrementAndGet(); // Takes the time of a call.
          state.getLong("initial");
        }
        yield "";
      }
      case "overflow" -> throw new IllegalStateException(new StackOverflowError());
      case "assert" -> throw new AssertionError("as asked");
      default -> throw new IOException("unknown command " + words[0]);
    };
  }
}

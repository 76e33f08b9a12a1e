package io.hotshot4j.state.internal.exec;

import static io.hotshot4j.state.internal.app.Script.address;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;

/** Runs calls, messages and hooks as scripts that move ether. "try" swallows any failure. */
final class Teller implements StateMachine<Object> {
  WorkLimits limits = WorkLimits.DEFAULT;
  String hooks = "";
  int version = 1;

  @Override
  public Outcome<Object> execute(Store state, Transaction transaction, BlockInfo block) {
    return run(state, transaction.utf8());
  }

  @Override
  public void onL1Message(Store state, L1Message message, BlockInfo block) {
    var _ = run(state, message.data().utf8());
  }

  @Override
  public void beginBlock(Store state, BlockInfo block) {
    var _ = run(state, hooks);
  }

  @Override
  public void endBlock(Store state, BlockInfo block) {
    var _ = run(state, hooks);
  }

  @Override
  public boolean migrate(Store state, BlockInfo block) {
    return run(state, "pay 9 1") instanceof Outcome.Done;
  }

  @Override
  public int machineVersion() {
    return version;
  }

  @Override
  public WorkLimits workLimits(int machineVersion) {
    return limits;
  }

  private static Outcome<Object> run(Store state, String script) {
    Object result = "";
    for (String command : script.split("; ", -1)) {
      if (command.equals("never") || command.equals("later")) {
        return command.equals("later") ? Outcome.later() : Outcome.never("as asked");
      }
      try {
        result = step(state, command.replace("try ", "").split(" ", -1));
      } catch (RuntimeException | Error e) {
        if (!command.startsWith("try ")) {
          throw e;
        }
        result = e.toString();
      }
    }
    return Outcome.done(result);
  }

  private static Object step(Store state, String[] words) {
    int number = words.length > 1 ? Integer.parseInt(words[1]) : 0;
    switch (words[0]) {
      case "pay" -> {
        return state.withdraw(address(number), Long.parseLong(words[2]));
      }
      case "list" -> {
        return state.withdrawals(address(number), 0).limit(Long.parseLong(words[2])).toList();
      }
      case "used" -> {
        return state.workUsed();
      }
      case "held" -> state.putLong("held", state.bridgedGwei());
      case "short" -> state.withdraw(address(1).slice(0, number), 1);
      case "fill" -> state.put("", Bytes.wrap(new byte[number]));
      case "keep" -> state.keep();
      case "boom" -> throw new IllegalStateException("as asked");
      case "assert" -> throw new AssertionError("as asked");
      default -> {}
    }
    return "";
  }
}

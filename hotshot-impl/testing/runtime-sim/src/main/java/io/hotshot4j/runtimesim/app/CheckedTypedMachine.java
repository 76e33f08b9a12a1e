package io.hotshot4j.runtimesim.app;

import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.TypedMachine;

/** Keeps a checked machine typed, because only a typed machine runs calls from L1. */
final class CheckedTypedMachine<C, R> extends CheckedStateMachine<R> implements TypedMachine<C, R> {
  private final TypedMachine<C, R> typed;

  CheckedTypedMachine(TypedMachine<C, R> typed, Member<?> member, History history) {
    super(typed, member, history);
    this.typed = typed;
  }

  @Override
  public Class<C> callType() {
    return typed.callType();
  }

  @Override
  public boolean runsL1Calls(int machineVersion, boolean byDefault) {
    return typed.runsL1Calls(machineVersion, byDefault);
  }

  @Override
  public boolean allowsAccount(int machineVersion, C call, Account account) {
    return typed.allowsAccount(machineVersion, call, account);
  }

  @Override
  public Outcome<R> execute(Store state, C call, Account caller, BlockInfo block) throws Exception {
    return typed.execute(state, call, caller, block);
  }
}

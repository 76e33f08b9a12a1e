package io.hotshot4j.examples.exchange;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.server.RollupProgram;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.TypedMachine;
import java.util.Optional;

/** The exchange with an event for each fee and each step of a migration. */
public record AuditedExchange(Exchange rules) implements TypedMachine<Exchange.Call, String> {
  /** Anvil's first account. */
  public static final Account BANK = Account.parse("0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266");

  public static AuditedExchange of(int version) {
    return new AuditedExchange(new Exchange(BANK, version));
  }

  public static void main(String[] arguments) {
    RollupProgram.of(of(Integer.getInteger("version", 1)))
        .name("exchange")
        .balances(Exchange.CASH)
        .expose(Exchange.ORDERS)
        .run(arguments);
  }

  @Override
  public Class<Exchange.Call> callType() {
    return rules.callType();
  }

  @Override
  public Optional<Class<? extends String>> resultType(int version) {
    return rules.resultType(version);
  }

  @Override
  public int machineVersion() {
    return rules.machineVersion();
  }

  @Override
  public void genesis(Store state) {
    rules.genesis(state);
  }

  @Override
  public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
    rules.onL1Message(state, deposit, block);
  }

  @Override
  public Outcome<String> execute(Store state, Exchange.Call call, Account caller, BlockInfo block) {
    state.emit("fee", Bytes.ofUtf8("" + call.fee()));
    return rules.execute(state, call, caller, block);
  }

  @Override
  public void endBlock(Store state, BlockInfo block) {
    rules.endBlock(state, block);
  }

  @Override
  public boolean migrate(Store state, BlockInfo block) {
    state.emit("migrate", Bytes.ofUtf8("" + state.machineVersion()));
    return rules.migrate(state, block);
  }
}

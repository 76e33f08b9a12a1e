package io.hotshot4j.state.internal.warmup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.TypedMachine;
import io.hotshot4j.support.internal.warmup.Workload;
import java.nio.ByteBuffer;
import java.time.Instant;

/** A machine of throwaway members, which uses typed calls, a table and events. */
public final class SampleMachine implements TypedMachine<SampleMachine.Call, String> {
  public static final Counters<Integer> TOTALS = Counters.of("totals", Integer.class);
  public static final int ROWS = 500;
  private static final int WALLETS = 200;

  /** Adds to a row. */
  public record Call(int row, long amount) {}

  @Override
  public Class<Call> callType() {
    return Call.class;
  }

  @Override
  public Outcome<String> execute(Store state, Call call, Account caller, BlockInfo block) {
    state.emit("added", caller.bytes());
    return Outcome.done(Long.toString(TOTALS.add(state, call.row, call.amount)));
  }

  /** Returns the call with this number. */
  public static Transaction call(int number) {
    return Transaction.of(Codec.of(Call.class).encode(new Call(number % ROWS, number)));
  }

  /** Returns that call as the request of an Ethereum wallet. */
  public static Request request(Genesis network, int number) {
    Bytes secret = Bytes.wrap(ByteBuffer.allocate(32).putInt(1 + number % WALLETS).array());
    return Request.signEthereum(
        network, secret, number, Instant.now().plus(Workload.TIMEOUT), call(number).utf8());
  }
}

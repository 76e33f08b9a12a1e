package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.TypedMachine;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import java.nio.ByteBuffer;
import java.time.Instant;

/**
 * The state machine that a throwaway network runs to warm up the JVM. It exercises typed calls, a
 * key-value table and events.
 */
final class SampleMachine implements TypedMachine<SampleMachine.Call, String> {
  static final Counters<Integer> TOTALS = Counters.of("totals", Integer.class);
  static final int ROWS = 500;
  private static final int WALLETS = 200;

  /** A call that adds {@code amount} to the counter with the key {@code row}. */
  record Call(int row, long amount) {}

  @Override
  public Class<Call> callType() {
    return Call.class;
  }

  @Override
  public Outcome<String> execute(Store state, Call call, Account caller, BlockInfo block) {
    state.emit("added", caller.bytes());
    return Outcome.done(Long.toString(TOTALS.add(state, call.row, call.amount)));
  }

  /**
   * Returns a sample call derived from {@code number}, as a request signed by an Ethereum wallet.
   */
  static Request request(Genesis network, int number) {
    Bytes secret = Bytes.wrap(ByteBuffer.allocate(32).putInt(1 + number % WALLETS).array());
    String call = Codec.of(Call.class).encode(new Call(number % ROWS, number)).utf8();
    return Request.signEthereum(
        network, secret, number, Instant.now().plus(WarmUpWorkload.TIMEOUT), call);
  }
}

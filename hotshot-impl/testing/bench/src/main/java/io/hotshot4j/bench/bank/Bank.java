package io.hotshot4j.bench.bank;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A transfer takes a check, a fee, two balances and an event. The call is the recipient's key.
 *
 * @param accounts a file with the keys of all accounts, so that they take none of a member's heap
 */
record Bank(Path accounts, Counts counts) implements StateMachine<Long> {
  static final int ACCOUNT_BYTES = 32;

  /** Each transfer adds 1 to this key. */
  static final String FEES = "fees";

  @Override
  public void genesis(Store state) {
    try (InputStream keys = new BufferedInputStream(Files.newInputStream(accounts))) {
      for (long left = Files.size(accounts); left > 0; left -= ACCOUNT_BYTES) {
        state.put(key(Bytes.wrap(keys.readNBytes(ACCOUNT_BYTES))), Bytes.ofLong(1_000_000_000));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Admission check(StateView state, Transaction call, PublicKey client) {
    counts.add(Count.CHECKS, 1);
    return balance(state, key(client.encoded())) >= 2
        ? Admission.accept(1)
        : Admission.refuse("no funds");
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
    Bytes from = key(block.client().encoded());
    Bytes to = key(call.bytes());
    long left = balance(state, from) - 2;
    if (left < 0) {
      return Outcome.never("no funds");
    }
    state.put(from, Bytes.ofLong(left));
    state.put(to, Bytes.ofLong(balance(state, to) + 1));
    state.add(FEES, 1);
    state.emit("sent", call.bytes());
    return Outcome.done(left);
  }

  private static long balance(StateView state, Bytes key) {
    return state.get(key).map(Bytes::toLong).orElse(0L);
  }

  private static Bytes key(Bytes account) {
    return Bytes.ofUtf8("cash/" + account.toHex());
  }
}

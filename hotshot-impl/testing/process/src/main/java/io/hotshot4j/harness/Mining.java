package io.hotshot4j.harness;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/** Keeps an anvil mining until it is closed, for payments that wait until L1 has finalized them. */
public final class Mining implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(250);

  private final RepeatingTaskThread miner;

  /** Starts to mine four blocks a second. */
  public Mining(Rpc anvil) {
    miner =
        new RepeatingTaskThread(
            "miner",
            () -> {
              try {
                anvil.call("evm_mine");
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
              return PERIOD;
            },
            _ -> PERIOD);
    miner.start();
  }

  @Override
  public void close() {
    miner.close();
  }
}

package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Builds the {@code confirm} calls with which a {@link BatchWriter} proves to an L1 inbox contract
 * that the chain has delivered its messages.
 */
public interface ConfirmCalls {
  /** Returns the address of the inbox or bridge contract that receives the calls. */
  EthereumAddress inbox();

  /**
   * Returns the calldata of the next {@code confirm} call, if one is due and the light client
   * contract has a state against which to prove it.
   *
   * @throws IOException also if the inbox {@linkplain MessageQueue#isOverdue is overdue} and
   *     nothing can be confirmed
   */
  Optional<Bytes> next(Rpc provider) throws IOException, InterruptedException;

  /** Returns the longest time between the writer's rounds that the contract tolerates, if any. */
  default Optional<Duration> maxInterval() {
    return Optional.empty();
  }
}

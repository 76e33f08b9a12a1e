package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.types.Bytes;
import java.util.Map;

/** A contract wallet as others see it. Its own calls are made with {@link ModelL1#transact}. */
final class ModelWallet extends ModelContract {
  private final boolean takesEther;

  ModelWallet(boolean takesEther) {
    this.takesEther = takesEther;
  }

  @Override
  Map<Bytes, String> functions() {
    return takesEther ? Map.of(Bytes.EMPTY, "receive") : Map.of();
  }

  @Override
  boolean isPayable(String function) {
    return true;
  }

  @Override
  Bytes run(String function, Abi in, Execution call) {
    return Bytes.EMPTY;
  }
}

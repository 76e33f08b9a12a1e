package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Proposer;

/**
 * Names the account that receives the fees of a block, unless the leader has a {@linkplain
 * EngineApplication.Builder#feeAddress fee address}. Every member checks a block's recipient
 * against this function until the chain allows fee addresses.
 */
@FunctionalInterface
public interface FeeRecipients {
  /** Sends the fees to the zero address, where nobody can spend them. */
  FeeRecipients BURN = (_, _) -> Bytes.wrap(new byte[Attributes.ADDRESS_LENGTH]);

  /**
   * Returns the 20 bytes of a proposer's address. The result must be the same on every member. If
   * this method throws, the member neither builds the block nor votes for it.
   */
  Bytes of(Epoch epoch, Proposer proposer);

  /**
   * Returns a copy of a genesis whose network lets each leader choose its {@linkplain
   * EngineApplication.Builder#feeAddress fee address} from the first block on. Release 3 cannot run
   * that network. Call this after you have set the genesis's application data.
   */
  static Genesis allowFeeAddresses(Genesis genesis) {
    return Fees.SECOND_RULES.applyTo(genesis);
  }
}

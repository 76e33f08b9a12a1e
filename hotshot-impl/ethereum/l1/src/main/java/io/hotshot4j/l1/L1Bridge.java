package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import java.time.Duration;

/**
 * The settings of a bridge, an L1 inbox contract that also holds deposited ether, as this member's
 * provider reports them.
 *
 * @param address the contract's address on L1
 * @param exit the address on an EVM chain to which users send coins to withdraw them to L1; for a
 *     state machine's bridge, the contract's own address
 * @param lightClient the address of the bridge's light client contract on L1
 * @param step members read up to L1 blocks whose numbers are multiples of this
 * @param window how long a message may wait for proof of its delivery before deposits are refused
 * @param isActive whether the chain already delivers this bridge's messages
 */
public record L1Bridge(
    Bytes address, Bytes exit, Bytes lightClient, long step, Duration window, boolean isActive) {
  L1Bridge activated() {
    return new L1Bridge(address, exit, lightClient, step, window, true);
  }
}

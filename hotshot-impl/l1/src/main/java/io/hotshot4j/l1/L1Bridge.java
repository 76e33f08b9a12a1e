package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import java.time.Duration;

/**
 * A bridge that a member is configured to follow. All but the address is what its provider says.
 *
 * @param address the contract's address on L1
 * @param exit the address on the chain to which withdrawals are sent
 * @param step members read up to L1 blocks whose numbers are multiples of this
 * @param window how long a message may be unconfirmed before deposits are refused
 */
public record L1Bridge(Bytes address, Bytes exit, long step, Duration window) {}

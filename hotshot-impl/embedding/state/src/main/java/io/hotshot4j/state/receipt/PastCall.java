package io.hotshot4j.state.receipt;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.Event;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A call's receipt, with its place in the chain.
 *
 * @param id the id of the call's request
 * @param time the timestamp of the call's block
 */
public record PastCall(
    Hash id,
    BlockHeight height,
    Instant time,
    PublicKey client,
    long sequence,
    Transaction transaction,
    CallReceipt.Status status,
    Optional<String> reason,
    List<Event> events)
    implements CallReceipt {}

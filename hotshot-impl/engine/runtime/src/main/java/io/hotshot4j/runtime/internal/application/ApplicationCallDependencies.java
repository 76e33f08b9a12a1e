package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import java.util.function.Consumer;

/**
 * The application and the parts that its callers need.
 *
 * @param application the replicated state machine
 * @param lane the serial executor on which the application is called
 * @param pool the pending transactions
 * @param receipts the outstanding receipts
 * @param trouble receives non-fatal errors, on any thread
 * @param poolChanged called when transactions have left the pool or are proposable again
 * @param onSkipped receives each transaction that is skipped because the application fails on a
 *     block with only that transaction
 */
public record ApplicationCallDependencies(
    Application application,
    Lane lane,
    TransactionPool pool,
    PendingReceipts receipts,
    Consumer<String> trouble,
    Runnable poolChanged,
    Consumer<Hash> onSkipped) {}

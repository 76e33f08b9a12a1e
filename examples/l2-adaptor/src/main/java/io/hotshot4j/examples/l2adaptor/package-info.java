/**
 * Replaces a rollup's sequencer with HotShot: accepts transactions from wallets, submits them to
 * HotShot, feeds them to the rollup node in the decided order, and records that order on L1. This
 * package holds the entry point and the shared parts: the transaction envelope, the validity rules
 * and the background worker. All of them are thread-safe.
 */
@NullMarked
package io.hotshot4j.examples.l2adaptor;

import org.jspecify.annotations.NullMarked;

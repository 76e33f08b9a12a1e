/**
 * The SPI for a node's durable state. The engine stores encoded records and expects them back
 * unchanged; the on-disk layout is up to the implementation.
 *
 * <p>Once the stage of a {@link io.hotshot4j.api.storage.Durability#SYNCED} batch completes, that
 * batch and all earlier ones survive power loss. The node waits for this before it signs a vote,
 * proposal or timeout.
 */
@NullMarked
package io.hotshot4j.api.storage;

import org.jspecify.annotations.NullMarked;

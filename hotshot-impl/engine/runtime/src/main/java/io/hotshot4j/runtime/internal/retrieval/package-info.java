/**
 * Gets missing payloads of decided blocks, whole or from shares, and refills the log after a loss
 * of storage. Threads: a loop of its own, called by any thread.
 */
@NullMarked
package io.hotshot4j.runtime.internal.retrieval;

import org.jspecify.annotations.NullMarked;

/**
 * Requests ranges of decided blocks from peers, and verifies the answers.
 *
 * <p>Threads: any, unless a class says otherwise.
 */
@NullMarked
package io.hotshot4j.runtime.internal.range;

import org.jspecify.annotations.NullMarked;

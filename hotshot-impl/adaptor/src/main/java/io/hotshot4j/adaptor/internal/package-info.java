/**
 * The feed, outbox and phase 1 data for opaque transactions. Each class states which threads use
 * it.
 */
@NullMarked
package io.hotshot4j.adaptor.internal;

import org.jspecify.annotations.NullMarked;

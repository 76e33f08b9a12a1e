/**
 * Types that the replica shares with the runtime and the simulator only. They may change at any
 * time. This package must not depend on {@code io.hotshot4j.core}, which uses it.
 *
 * <p>Threads: any; all types are immutable.
 */
@NullMarked
package io.hotshot4j.core.internal;

import org.jspecify.annotations.NullMarked;

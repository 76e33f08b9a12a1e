/** Choosing between two transports for each peer. */
@NullMarked
package io.hotshot4j.transport.tcp.internal.fallback;

import org.jspecify.annotations.NullMarked;

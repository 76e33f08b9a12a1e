/** The wire format, as {@code doc/spec/cdn-protocol.md} specifies it. Threads: any. */
@NullMarked
package io.hotshot4j.transport.cdn.internal.protocol;

import org.jspecify.annotations.NullMarked;

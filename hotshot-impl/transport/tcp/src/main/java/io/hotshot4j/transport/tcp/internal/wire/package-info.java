/** The frames of the mesh; see doc/spec/cdn-protocol.md#mesh-protocol. */
@NullMarked
package io.hotshot4j.transport.tcp.internal.wire;

import org.jspecify.annotations.NullMarked;

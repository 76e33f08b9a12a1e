/** The frames of the mesh; see doc/spec/mesh.md. */
@NullMarked
package io.hotshot4j.transport.tcp.internal.wire;

import org.jspecify.annotations.NullMarked;

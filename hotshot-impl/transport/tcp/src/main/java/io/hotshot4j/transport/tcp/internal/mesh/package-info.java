/** The connections of one node. One event loop owns all state, and any thread may send. */
@NullMarked
package io.hotshot4j.transport.tcp.internal.mesh;

import org.jspecify.annotations.NullMarked;

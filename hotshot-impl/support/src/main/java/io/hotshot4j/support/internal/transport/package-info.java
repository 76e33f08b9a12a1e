/** Additions to a node's transport. */
@NullMarked
package io.hotshot4j.support.internal.transport;

import org.jspecify.annotations.NullMarked;

/** Follows a transaction that is forced through the inbox on L1. */
@NullMarked
package io.hotshot4j.examples.l2adaptor.force;

import org.jspecify.annotations.NullMarked;

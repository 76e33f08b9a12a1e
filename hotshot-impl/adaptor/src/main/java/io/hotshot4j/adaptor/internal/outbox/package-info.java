/** Keeps transactions and submits them until they are decided. Any thread may add one. */
@NullMarked
package io.hotshot4j.adaptor.internal.outbox;

import org.jspecify.annotations.NullMarked;

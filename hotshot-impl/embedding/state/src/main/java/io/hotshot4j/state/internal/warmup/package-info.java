/** The state machine of a warm-up. It is stateless, so any thread may call it. */
@NullMarked
package io.hotshot4j.state.internal.warmup;

import org.jspecify.annotations.NullMarked;

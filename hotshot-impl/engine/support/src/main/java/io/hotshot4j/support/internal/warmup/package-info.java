/** What other modules need to take part in a warm-up. Any thread may log. */
@NullMarked
package io.hotshot4j.support.internal.warmup;

import org.jspecify.annotations.NullMarked;

/** Carries the application's own messages between nodes, on rate-limited channels. */
@NullMarked
package io.hotshot4j.runtime.internal.channel;

import org.jspecify.annotations.NullMarked;

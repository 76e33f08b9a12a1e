/** The application's own messages. */
@NullMarked
package io.hotshot4j.runtime.internal.channel;

import org.jspecify.annotations.NullMarked;

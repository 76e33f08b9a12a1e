/** The assignment of payloads and shares to members, and their caches. Any thread. */
@NullMarked
package io.hotshot4j.runtime.internal.payload;

import org.jspecify.annotations.NullMarked;

/** Feeds a rollup node on one thread, and watches the network on another. */
@NullMarked
package io.hotshot4j.adaptor.internal.feed;

import org.jspecify.annotations.NullMarked;

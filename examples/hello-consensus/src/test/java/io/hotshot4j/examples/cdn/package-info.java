/** Tests the procedures in the guides on a CDN network. Threads: each node runs its own. */
@NullMarked
package io.hotshot4j.examples.cdn;

import org.jspecify.annotations.NullMarked;

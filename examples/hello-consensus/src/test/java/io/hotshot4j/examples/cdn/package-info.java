/** What the guides say of nodes on a CDN server. Threads: those of the nodes. */
@NullMarked
package io.hotshot4j.examples.cdn;

import org.jspecify.annotations.NullMarked;

/**
 * A node that uses file storage and connects through a CDN server; see {@code doc/guide/embed.md}.
 * Threads: starting a node blocks the calling thread.
 */
@NullMarked
package io.hotshot4j.examples.cdn;

import org.jspecify.annotations.NullMarked;

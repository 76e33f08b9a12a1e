/**
 * A node with a directory of its own that reaches the others through a CDN server; {@code
 * doc/guide/embed.md} shows it. Threads: as the API says.
 */
@NullMarked
package io.hotshot4j.examples.cdn;

import org.jspecify.annotations.NullMarked;

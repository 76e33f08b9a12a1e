/** Large broadcasts, sent as erasure-coded pieces that the recipients pass on. */
@NullMarked
package io.hotshot4j.transport.tcp.internal.pieces;

import org.jspecify.annotations.NullMarked;

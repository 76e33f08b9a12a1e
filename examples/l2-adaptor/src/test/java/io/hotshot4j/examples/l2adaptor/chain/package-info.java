/** Tests of the derivation. */
@NullMarked
package io.hotshot4j.examples.l2adaptor.chain;

import org.jspecify.annotations.NullMarked;

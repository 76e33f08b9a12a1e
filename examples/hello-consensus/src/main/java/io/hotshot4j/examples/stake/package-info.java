/** A proof-of-stake chain of notes, with secp256k1 keys and its own pool. */
@NullMarked
package io.hotshot4j.examples.stake;

import org.jspecify.annotations.NullMarked;

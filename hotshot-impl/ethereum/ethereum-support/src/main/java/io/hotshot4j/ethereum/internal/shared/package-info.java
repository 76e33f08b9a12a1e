/**
 * File names and checks that several layers need for L1 and its contracts. The classes have no
 * mutable state, and any thread may call them.
 */
@NullMarked
package io.hotshot4j.ethereum.internal.shared;

import org.jspecify.annotations.NullMarked;

/**
 * Signs with a key in a hardware security module; see {@code doc/embedding/node.md#keys-in-an-hsm}.
 * Thread-safe.
 */
@NullMarked
package io.hotshot4j.examples.hsm;

import org.jspecify.annotations.NullMarked;

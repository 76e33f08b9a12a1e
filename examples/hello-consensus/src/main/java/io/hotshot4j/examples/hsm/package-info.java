/**
 * Signs with a key in a hardware security module; see {@code doc/embedding/hsm.md}. Thread-safe.
 */
@NullMarked
package io.hotshot4j.examples.hsm;

import org.jspecify.annotations.NullMarked;

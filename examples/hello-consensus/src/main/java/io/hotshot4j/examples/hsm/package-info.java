/** An Ed25519 key in a hardware security module; {@code doc/guide/hsm.md} shows it. Any thread. */
@NullMarked
package io.hotshot4j.examples.hsm;

import org.jspecify.annotations.NullMarked;

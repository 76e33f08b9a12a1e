/** The programs {@code chaos-proxy}, {@code restart-matrix} and {@code member-changes}. */
@NullMarked
package io.hotshot4j.examples.chaos.cli;

import org.jspecify.annotations.NullMarked;

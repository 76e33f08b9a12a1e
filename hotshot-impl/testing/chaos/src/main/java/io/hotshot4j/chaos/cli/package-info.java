/**
 * The programs {@code chaos-proxy}, {@code restart-matrix}, {@code member-changes} and {@code
 * transport-faults}.
 */
@NullMarked
package io.hotshot4j.chaos.cli;

import org.jspecify.annotations.NullMarked;

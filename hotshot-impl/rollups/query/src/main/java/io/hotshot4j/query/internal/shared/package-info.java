/** Reads the consensus log for the query database, also in the programs. Thread-safe. */
@NullMarked
package io.hotshot4j.query.internal.shared;

import org.jspecify.annotations.NullMarked;

/** Decodes stored records for other modules and the programs. Thread-safe. */
@NullMarked
package io.hotshot4j.runtime.internal.shared;

import org.jspecify.annotations.NullMarked;

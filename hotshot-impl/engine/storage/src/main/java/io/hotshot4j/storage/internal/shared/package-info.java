/**
 * Reads a storage directory for other modules and the programs. Each type says which threads may
 * call it.
 */
@NullMarked
package io.hotshot4j.storage.internal.shared;

import org.jspecify.annotations.NullMarked;

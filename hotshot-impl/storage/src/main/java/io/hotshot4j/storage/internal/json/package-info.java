/** Reads JSON files that people edit, without a library. Any thread; nothing is shared. */
@NullMarked
package io.hotshot4j.storage.internal.json;

import org.jspecify.annotations.NullMarked;

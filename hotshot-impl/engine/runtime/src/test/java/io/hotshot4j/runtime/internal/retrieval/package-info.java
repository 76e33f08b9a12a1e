/** Tests. */
@NullMarked
package io.hotshot4j.runtime.internal.retrieval;

import org.jspecify.annotations.NullMarked;

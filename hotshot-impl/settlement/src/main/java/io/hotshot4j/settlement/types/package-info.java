/** What members sign for contracts. These values are immutable, so any thread may use them. */
@NullMarked
package io.hotshot4j.settlement.types;

import org.jspecify.annotations.NullMarked;

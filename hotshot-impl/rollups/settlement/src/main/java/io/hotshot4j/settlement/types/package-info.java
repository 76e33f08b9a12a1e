/**
 * The types of the states that members sign for L1 contracts, and of their signatures. Any thread
 * may use these types.
 */
@NullMarked
package io.hotshot4j.settlement.types;

import org.jspecify.annotations.NullMarked;

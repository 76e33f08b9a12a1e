/**
 * The types of the states that members sign for L1 contracts, of their signatures, and of a
 * bridge's exit. Any thread may use these types.
 */
@NullMarked
package io.hotshot4j.settlement.types;

import org.jspecify.annotations.NullMarked;

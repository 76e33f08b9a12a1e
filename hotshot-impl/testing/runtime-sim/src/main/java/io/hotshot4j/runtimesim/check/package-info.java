/** The checkers of the invariants. One thread calls them. */
@NullMarked
package io.hotshot4j.runtimesim.check;

import org.jspecify.annotations.NullMarked;

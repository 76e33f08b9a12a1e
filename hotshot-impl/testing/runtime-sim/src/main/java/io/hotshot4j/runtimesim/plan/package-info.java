/** The changes of members and protocol version that a seed has in store. One thread. */
@NullMarked
package io.hotshot4j.runtimesim.plan;

import org.jspecify.annotations.NullMarked;

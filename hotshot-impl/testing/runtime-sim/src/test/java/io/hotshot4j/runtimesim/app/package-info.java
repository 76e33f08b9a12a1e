/** Sound and defective applications in the simulator. One thread. */
@NullMarked
package io.hotshot4j.runtimesim.app;

import org.jspecify.annotations.NullMarked;

/** Tests the accounts application, alone and in a network. Threads: each node runs its own. */
@NullMarked
package io.hotshot4j.examples.rewards;

import org.jspecify.annotations.NullMarked;

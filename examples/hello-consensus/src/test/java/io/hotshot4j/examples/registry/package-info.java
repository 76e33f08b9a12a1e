/** Tests the registry, alone and in a network. Threads: each node runs its own. */
@NullMarked
package io.hotshot4j.examples.registry;

import org.jspecify.annotations.NullMarked;

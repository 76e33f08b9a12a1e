/**
 * An application in which members join and leave by transactions. The node calls it on the
 * application thread.
 */
@NullMarked
package io.hotshot4j.examples.registry;

import org.jspecify.annotations.NullMarked;

/**
 * An application whose state depends on the timestamp and proposer of each block. The node calls it
 * on the application thread.
 */
@NullMarked
package io.hotshot4j.examples.rewards;

import org.jspecify.annotations.NullMarked;

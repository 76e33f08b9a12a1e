/** The consensus application of a node that both executes blocks and stores them for queries. */
@NullMarked
package io.hotshot4j.examples.sequencer.members;

import org.jspecify.annotations.NullMarked;

/** The application of a node that both executes and archives blocks. */
@NullMarked
package io.hotshot4j.examples.sequencer.members;

import org.jspecify.annotations.NullMarked;

/** Tests of the exchange of end signatures. */
@NullMarked
package io.hotshot4j.examples.sequencer.handover;

import org.jspecify.annotations.NullMarked;

/** Tests of changes of members. */
@NullMarked
package io.hotshot4j.examples.sequencer.members;

import org.jspecify.annotations.NullMarked;

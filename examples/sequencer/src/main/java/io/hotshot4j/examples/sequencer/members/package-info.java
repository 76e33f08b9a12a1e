/** The sequencer's presentation of changes of members: its status route and its texts. */
@NullMarked
package io.hotshot4j.examples.sequencer.members;

import org.jspecify.annotations.NullMarked;

/** The sequencer's presentation of changes of members: its status route, texts and headers. */
@NullMarked
package io.hotshot4j.examples.sequencer.members;

import org.jspecify.annotations.NullMarked;

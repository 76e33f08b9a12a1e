/**
 * What typed tables and codecs share with the execution of blocks. It runs on the thread that uses
 * a view of the state.
 */
@NullMarked
package io.hotshot4j.state.internal.typed;

import org.jspecify.annotations.NullMarked;

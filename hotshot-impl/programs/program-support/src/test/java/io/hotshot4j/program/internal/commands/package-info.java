/** Tests of the commands. */
@NullMarked
package io.hotshot4j.program.internal.commands;

import org.jspecify.annotations.NullMarked;

/** Creates directories and explains file errors to operators. Any thread may call these classes. */
@NullMarked
package io.hotshot4j.program.internal.file;

import org.jspecify.annotations.NullMarked;

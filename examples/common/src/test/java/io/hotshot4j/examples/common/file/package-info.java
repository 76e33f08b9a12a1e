/** Tests of directories and file errors. */
@NullMarked
package io.hotshot4j.examples.common.file;

import org.jspecify.annotations.NullMarked;

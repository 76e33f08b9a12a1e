/** Tests of the option parsers. */
@NullMarked
package io.hotshot4j.examples.common.cli;

import org.jspecify.annotations.NullMarked;

/** Text files as people and their editors save them. */
@NullMarked
package io.hotshot4j.examples.common.text;

import org.jspecify.annotations.NullMarked;

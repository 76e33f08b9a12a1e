/** The tutorial's code as release 4 had it. It must keep working, so do not edit it. */
@NullMarked
package io.hotshot4j.examples.release4;

import org.jspecify.annotations.NullMarked;

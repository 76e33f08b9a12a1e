/** The code of the guide on transports. */
@NullMarked
package io.hotshot4j.examples.mesh;

import org.jspecify.annotations.NullMarked;

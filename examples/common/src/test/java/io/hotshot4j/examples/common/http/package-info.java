/** Tests of the HTTP limits. */
@NullMarked
package io.hotshot4j.examples.common.http;

import org.jspecify.annotations.NullMarked;

/** Tests of what the application is asked. */
@NullMarked
package io.hotshot4j.runtime.internal.application;

import org.jspecify.annotations.NullMarked;

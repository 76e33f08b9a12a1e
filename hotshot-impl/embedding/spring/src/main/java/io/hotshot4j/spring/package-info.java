/**
 * Customizes the node of a Spring Boot application. Customizers are called on the thread that
 * creates beans.
 */
@NullMarked
package io.hotshot4j.spring;

import org.jspecify.annotations.NullMarked;

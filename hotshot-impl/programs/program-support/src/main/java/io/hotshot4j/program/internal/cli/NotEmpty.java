package io.hotshot4j.program.internal.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an option that must not be set to an empty value in the environment or the configuration
 * file. Such a value normally counts as unset, which would silently turn off a protection such as
 * TLS.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@interface NotEmpty {}

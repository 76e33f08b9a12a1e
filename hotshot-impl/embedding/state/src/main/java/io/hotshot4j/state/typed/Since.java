package io.hotshot4j.state.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record of a sealed interface, or an enum constant, that a later version of the machine
 * has added. Until that version is in force, a call that contains it is refused, as on nodes that
 * lack the code.
 *
 * <p>If you decode other input, such as a message from L1, use {@code decode(bytes,
 * state.machineVersion())}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface Since {
  /** Returns the first version of the machine that accepts it. */
  int value();
}

package io.hotshot4j.program.internal.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names an option that no longer exists. Put it on a command, its superclass or a mixin. The
 * command then refuses the option with the advice, whatever its value, on the command line, as a
 * variable and in the configuration file.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(Removed.Table.class)
public @interface Removed {
  /** The option's long name, such as {@code --old-name}. */
  String option();

  /**
   * What to do instead, on one line and without a full stop. As in help text, it may contain the
   * placeholders of {@link ProgramNames}, such as <code>${bundle:program}</code>.
   */
  String advice();

  /** The container that lets the annotation be repeated. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface Table {
    /** The removed options. */
    Removed[] value();
  }
}

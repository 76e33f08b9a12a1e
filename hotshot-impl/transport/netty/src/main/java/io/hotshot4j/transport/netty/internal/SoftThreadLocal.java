package io.hotshot4j.transport.netty.internal;

import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@code ThreadLocal} in the relocated Netty, which keeps caches on each thread that calls
 * it. A host's thread holds them only softly, so it does not keep the class loader after the
 * library is closed. Netty's own threads do not use this class.
 */
public final class SoftThreadLocal<T> {
  /**
   * The per-thread values, which are not inherited. It is an {@code InheritableThreadLocal} only
   * because the relocation would replace a plain {@code ThreadLocal} here too.
   */
  private final InheritableThreadLocal<@Nullable SoftReference<T>> values =
      new InheritableThreadLocal<@Nullable SoftReference<T>>() {
        @Override
        protected @Nullable SoftReference<T> childValue(@Nullable SoftReference<T> ofParent) {
          return null;
        }
      };

  /** Returns this thread's value, or null if it has none or the collector has taken it. */
  public @Nullable Object get() {
    SoftReference<T> value = values.get();
    return value == null ? null : value.get();
  }

  public void set(T value) {
    values.set(new SoftReference<>(value));
  }

  public void remove() {
    values.remove();
  }
}

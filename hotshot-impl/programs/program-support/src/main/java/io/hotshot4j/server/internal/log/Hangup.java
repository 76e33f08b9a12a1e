package io.hotshot4j.server.internal.log;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Handles SIGHUP. Uses reflection, because the JDK's only API for signals is not standard. */
final class Hangup {
  private Hangup() {}

  /**
   * Runs an action on each SIGHUP, instead of ending the process.
   *
   * @return false if the signal will never arrive, as under {@code nohup} or on Windows
   */
  static boolean handle(Runnable action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      MethodHandle run =
          MethodHandles.publicLookup()
              .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
              .bindTo(action);
      Object previous =
          signal
              .getMethod("handle", signal, handler)
              .invoke(
                  null,
                  signal.getConstructor(String.class).newInstance("HUP"),
                  MethodHandleProxies.asInterfaceInstance(
                      handler, MethodHandles.dropArguments(run, 0, signal)));
      return !handler.getField("SIG_IGN").get(null).equals(previous);
    } catch (ReflectiveOperationException _) {
      return false;
    }
  }
}

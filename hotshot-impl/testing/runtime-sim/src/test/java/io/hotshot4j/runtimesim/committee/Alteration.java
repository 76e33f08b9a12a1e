package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.SnapshotApplication;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes the calls of a real part of a node. */
interface Alteration {
  /** Returns the result, or null to make the real call. It may change the arguments. */
  @Nullable Object apply(String method, Object[] arguments);

  static Application of(Application real, Alteration alteration) {
    return of(DispersedApplication.class, real, alteration, SnapshotApplication.class);
  }

  static <T> T of(Class<T> type, Object real, Alteration alteration, Class<?>... more) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          Object result = alteration.apply(method.getName(), arguments);
          try {
            return result != null ? result : method.invoke(real, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    Class<?>[] types = Stream.concat(Stream.of(type), Stream.of(more)).toArray(Class<?>[]::new);
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), types, handler));
  }
}

package io.hotshot4j.support.internal.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.Application;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardingApplicationTest {
  @Test
  void everyMethodOfApplicationIsForwarded() throws ReflectiveOperationException {
    List<Method> called = new ArrayList<>();
    Object inner =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Application.class},
            (_, method, _) -> {
              called.add(method);
              return method.getReturnType() == long.class ? 7L : null;
            });
    Application wrapper = new ForwardingApplication((Application) inner) {};

    for (Method method : Application.class.getMethods()) {
      called.clear();
      Object result = method.invoke(wrapper, new Object[method.getParameterCount()]);
      assertEquals(List.of(method), called);
      assertEquals(method.getReturnType() == long.class ? 7L : null, result, method.getName());
    }
  }
}

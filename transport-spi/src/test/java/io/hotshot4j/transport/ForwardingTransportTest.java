package io.hotshot4j.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForwardingTransportTest {
  private static final Map<Class<?>, Object> RESULTS =
      Map.of(int.class, 7, long.class, 8L, boolean.class, false);

  private final List<Method> called = new ArrayList<>();

  /** A method that is not forwarded does nothing where the interface has a default. */
  @Test
  void everyMethodIsForwarded() throws ReflectiveOperationException {
    ForwardingTransport transport = wrap(ReportingTransport.class);
    for (Method method : ReportingTransport.class.getMethods()) {
      called.clear();
      Object[] arguments = Stream.of(method.getParameterTypes()).map(RESULTS::get).toArray();
      Object result = method.invoke(transport, arguments);
      assertEquals(List.of(method), called);
      assertEquals(RESULTS.get(method.getReturnType()), result, method.toString());
    }
  }

  @Test
  void aTransportThatDoesNotReportHasNoProblem() {
    List<Optional<String>> reports = new ArrayList<>();
    wrap(Transport.class).reportTo(reports::add);
    assertEquals(List.of(Optional.empty()), reports);
  }

  private ForwardingTransport wrap(Class<? extends Transport> type) {
    InvocationHandler recorder =
        (_, method, _) -> {
          called.add(method);
          return RESULTS.get(method.getReturnType());
        };
    Object wrapped = Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, recorder);
    return new ForwardingTransport(type.cast(wrapped)) {};
  }
}

package io.hotshot4j.examples.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.node.Node;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** The program of node.md. It is a compact source file, whose class no other code can name. */
final class MemberProgram implements AutoCloseable {
  static final String SOURCE = "../guest/Member.java";

  private final URLClassLoader loader;

  MemberProgram(Path classes) throws IOException {
    String[] arguments = {
      "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString(), SOURCE
    };
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
  }

  void run(String... arguments) {
    call("main", arguments);
  }

  Node.Builder builder(String... arguments) {
    return (Node.Builder) call("builder", arguments);
  }

  private Object call(String name, String[] arguments) {
    try {
      var constructor = loader.loadClass("Member").getDeclaredConstructor();
      Method method = constructor.getDeclaringClass().getDeclaredMethod(name, String[].class);
      constructor.setAccessible(true);
      method.setAccessible(true);
      return method.invoke(constructor.newInstance(), (Object) arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}

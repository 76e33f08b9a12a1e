package io.hotshot4j.state.typed;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The JSON form of one type. The type drives the reading, so input cannot nest deeper than it. */
interface Shape {
  Object read(Cursor in);

  void write(Object value, StringBuilder out);

  String schema();

  /** Adds the accounts in a value, at any depth. */
  default void addAccounts(Object value, Set<Account> accounts) {}

  /**
   * Returns whether this type has a part that releases before state rules version 4 could not
   * encode. Cases that later versions of the machine add do not count, because old blocks use the
   * same interface without them.
   */
  default boolean needsFourthRules() {
    return false;
  }

  static Object present(@Nullable Object value) {
    if (value == null) {
      throw new IllegalArgumentException("null cannot be encoded");
    }
    return value;
  }

  /** A list. */
  record Items(Shape item) implements Shape {
    @Override
    public Object read(Cursor in) {
      List<Object> items = new ArrayList<>();
      in.expect("[");
      if (!in.take("]")) {
        do {
          items.add(item.read(in));
        } while (in.take(","));
        in.expect("]");
      }
      return List.copyOf(items);
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('[');
      String separator = "";
      for (Object each : (List<?>) value) {
        item.write(present(each), out.append(separator));
        separator = ",";
      }
      out.append(']');
    }

    @Override
    public void addAccounts(Object value, Set<Account> accounts) {
      ((List<?>) value).forEach(each -> item.addAccounts(present(each), accounts));
    }

    @Override
    public String schema() {
      return "{\"type\":\"list\",\"item\":" + item.schema() + "}";
    }

    @Override
    public boolean needsFourthRules() {
      return item.needsFourthRules();
    }
  }

  /** An optional value. */
  record Maybe(Shape item) implements Shape {
    @Override
    public Object read(Cursor in) {
      return in.take("null") ? Optional.empty() : Optional.of(item.read(in));
    }

    @Override
    public void write(Object value, StringBuilder out) {
      ((Optional<?>) value).ifPresentOrElse(it -> item.write(it, out), () -> out.append("null"));
    }

    @Override
    public void addAccounts(Object value, Set<Account> accounts) {
      ((Optional<?>) value).ifPresent(it -> item.addAccounts(it, accounts));
    }

    @Override
    public String schema() {
      return "{\"type\":\"optional\",\"item\":" + item.schema() + "}";
    }

    @Override
    public boolean needsFourthRules() {
      return item.needsFourthRules();
    }
  }

  /** A component of a record, with the text that precedes its value. */
  record Component(String label, Method accessor, Shape shape) {
    /** Returns the type and the name, as the record declares them. */
    String describe() {
      return accessor.getReturnType().getSimpleName() + " " + accessor.getName();
    }

    Object of(Object owner) {
      try {
        return present(accessor.invoke(owner));
      } catch (ReflectiveOperationException e) {
        throw refusal(e);
      }
    }
  }

  /** A record. */
  record Struct(Constructor<?> constructor, List<Component> components) implements Shape {
    @Override
    public Object read(Cursor in) {
      Object[] values = new Object[components.size()];
      in.expect("{");
      for (int i = 0; i < values.length; i++) {
        in.expect(components.get(i).label());
        values[i] = components.get(i).shape().read(in);
      }
      in.expect("}");
      return create(values);
    }

    Object create(Object[] values) {
      try {
        return constructor.newInstance(values);
      } catch (ReflectiveOperationException e) {
        throw refusal(e);
      }
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append('{');
      for (Component each : components) {
        each.shape().write(each.of(value), out.append(each.label()));
      }
      out.append('}');
    }

    @Override
    public void addAccounts(Object value, Set<Account> accounts) {
      for (Component each : components) {
        each.shape().addAccounts(each.of(value), accounts);
      }
    }

    @Override
    public String schema() {
      return components.stream()
          .map(it ->
              "{\"name\":\"" + it.accessor().getName() + "\"," + it.shape().schema().substring(1))
          .collect(joining(",", "{\"type\":\"record\",\"fields\":[", "]}"));
    }

    @Override
    public boolean needsFourthRules() {
      return components.stream().anyMatch(it -> it.shape().needsFourthRules());
    }
  }

  /**
   * An enum constant or a subtype of a sealed interface, and the first version of the state machine
   * that accepts it.
   */
  record Case<T>(T value, int since) {}

  /**
   * The alternatives of an enum or a sealed interface, by name. One whose machine version is not
   * yet in force is hidden, even from error messages.
   */
  record Cases<T>(SortedMap<String, Case<T>> all) {
    Optional<T> find(String name, int version) {
      return Optional.ofNullable(all.get(name))
          .filter(it -> it.since() <= version)
          .map(Case::value);
    }

    T read(Cursor in) {
      return in.quoted(
          name -> find(name, in.machineVersion),
          () ->
              "one of "
                  + all.keySet().stream()
                      .filter(it -> find(it, in.machineVersion).isPresent())
                      .toList());
    }

    String schema(String type, Function<T, String> rest) {
      var json = new StringJoiner(",", "{\"type\":\"" + type + "\",\"cases\":[", "]}");
      all.forEach((name, it) ->
          json.add("{\"name\":\"" + name + "\",\"since\":" + it.since() + rest.apply(it.value())));
      return json.toString();
    }
  }

  /** A sealed interface. */
  record Union(Cases<Shape> cases) implements Shape {
    @Override
    public Object read(Cursor in) {
      in.expect("{");
      Shape chosen = cases.read(in);
      in.expect(":");
      Object value = chosen.read(in);
      in.expect("}");
      return value;
    }

    @Override
    public void write(Object value, StringBuilder out) {
      out.append("{\"").append(value.getClass().getSimpleName()).append("\":");
      caseOf(value).write(value, out);
      out.append('}');
    }

    @Override
    public void addAccounts(Object value, Set<Account> accounts) {
      caseOf(value).addAccounts(value, accounts);
    }

    private Shape caseOf(Object value) {
      return cases.find(value.getClass().getSimpleName(), Integer.MAX_VALUE).orElseThrow();
    }

    @Override
    public String schema() {
      return cases.schema("union", it -> "," + it.schema().substring(1));
    }

    @Override
    public boolean needsFourthRules() {
      return cases.all().values().stream()
          .anyMatch(it -> it.since() <= 1 && it.value().needsFourthRules());
    }
  }

  /**
   * Converts a failure of a record's constructor or accessor into an {@code
   * IllegalArgumentException}, which refuses the value. Rethrows an {@code Error}, such as a lack
   * of memory, because it may affect only one node.
   */
  private static IllegalArgumentException refusal(ReflectiveOperationException failure) {
    Throwable thrown = Objects.requireNonNullElse(failure.getCause(), failure);
    if (thrown instanceof Error error) {
      throw error;
    }
    return new IllegalArgumentException(
        Objects.requireNonNullElse(thrown.getMessage(), thrown.toString()), thrown);
  }
}

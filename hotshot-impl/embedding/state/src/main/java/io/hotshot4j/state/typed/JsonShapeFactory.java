package io.hotshot4j.state.typed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.typed.Shape.Case;
import io.hotshot4j.state.typed.Shape.Cases;
import io.hotshot4j.state.typed.Shape.Component;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Derives from a Java type its {@code Shape}, which reads and writes the type's values as JSON. */
final class JsonShapeFactory {
  private static final Shape LONG = new Scalar.Whole(Long.MIN_VALUE, Long.MAX_VALUE);
  private static final Shape INT = new Scalar.Whole(Integer.MIN_VALUE, Integer.MAX_VALUE);
  private static final Map<Type, Shape> SCALARS =
      Map.ofEntries(
          Map.entry(long.class, LONG),
          Map.entry(Long.class, LONG),
          Map.entry(int.class, INT),
          Map.entry(Integer.class, INT),
          Map.entry(BigInteger.class, new Scalar.Unsigned(0)),
          Map.entry(boolean.class, new Scalar.Flag()),
          Map.entry(Boolean.class, new Scalar.Flag()),
          Map.entry(String.class, new Scalar.Text()),
          Map.entry(Instant.class, new Scalar.Time()),
          Map.entry(BigDecimal.class, new DecimalShape(false)),
          Map.entry(LocalDate.class, new Scalar.Day()),
          Map.entry(UUID.class, new Scalar.Uuid()),
          Map.entry(Bytes.class, new Scalar.Hex(false)),
          Map.entry(Account.class, new Scalar.Hex(true)));

  private JsonShapeFactory() {}

  /** Returns the JSON reader and writer for a type that is nested in the {@code outer} types. */
  static Shape of(Type type, List<Type> outer) {
    Shape scalar = SCALARS.get(type);
    if (scalar != null) {
      return scalar;
    }
    List<Type> path = Stream.concat(outer.stream(), Stream.of(type)).toList();
    if (outer.contains(type)) {
      throw unsupported(path, "a type must not contain itself");
    }
    if (type instanceof ParameterizedType list && list.getRawType().equals(List.class)) {
      return new Shape.Items(of(list.getActualTypeArguments()[0], path));
    }
    if (type instanceof ParameterizedType map && map.getRawType().equals(Map.class)) {
      if (!(of(map.getActualTypeArguments()[0], path) instanceof Scalar key)) {
        throw unsupported(path, "a key of a Map must be " + Scalar.TYPES);
      }
      return new MapShape(key, of(map.getActualTypeArguments()[1], path));
    }
    if (type instanceof ParameterizedType optional
        && optional.getRawType().equals(Optional.class)) {
      Shape item = of(optional.getActualTypeArguments()[0], path);
      if (item instanceof Shape.Maybe) {
        throw unsupported(path, "an Optional cannot hold another directly");
      }
      return new Shape.Maybe(item);
    }
    try {
      if (type instanceof Class<?> named && named.isEnum()) {
        return constants(named, path);
      } else if (type instanceof Class<?> named && named.isRecord()) {
        return struct(named, path);
      } else if (type instanceof Class<?> named && named.isInterface() && named.isSealed()) {
        return union(named, path);
      }
    } catch (ReflectiveOperationException e) {
      throw unsupported(path, e.toString());
    }
    throw unsupported(
        path,
        "expected long, int, BigInteger, BigDecimal, boolean, String, Instant, LocalDate, UUID, Bytes,"
            + " Account, List, Map, Optional, an enum, a record or a sealed interface");
  }

  private static Shape constants(Class<?> type, List<Type> path) throws NoSuchFieldException {
    SortedMap<String, Case<Object>> cases = new TreeMap<>();
    for (Object constant : type.getEnumConstants()) {
      String name = name(((Enum<?>) constant).name(), path);
      cases.put(name, new Case<>(constant, since(type.getField(name))));
    }
    return new Scalar.Constant(type, new Cases<>(cases));
  }

  private static Shape union(Class<?> type, List<Type> path) {
    SortedMap<String, Case<Shape>> cases = new TreeMap<>();
    for (Class<?> each : type.getPermittedSubclasses()) {
      String name = name(each.getSimpleName(), path);
      if (!each.isRecord() || cases.containsKey(name)) {
        throw unsupported(path, name + " must be a record with a name of its own");
      }
      cases.put(name, new Case<>(of(each, path), since(each)));
    }
    return new Shape.Union(new Cases<>(cases));
  }

  private static Shape struct(Class<?> type, List<Type> path) throws ReflectiveOperationException {
    List<Component> components = new ArrayList<>();
    for (RecordComponent each : type.getRecordComponents()) {
      if (type.getDeclaredField(each.getName()).isAnnotationPresent(Since.class)) {
        throw unsupported(path, "@Since cannot add a component; add a record instead");
      }
      Shape shape = of(each.getGenericType(), path);
      // Check the field too, because Kotlin puts the annotation only there.
      if (each.isAnnotationPresent(Positive.class)
          || type.getDeclaredField(each.getName()).isAnnotationPresent(Positive.class)) {
        if (shape instanceof Scalar.Whole whole) {
          shape = new Scalar.Whole(1, whole.max());
        } else if (shape instanceof Scalar.Unsigned) {
          shape = new Scalar.Unsigned(1);
        } else if (shape instanceof DecimalShape) {
          shape = new DecimalShape(true);
        } else {
          throw unsupported(path, "@Positive needs an int, a long, a BigInteger or a BigDecimal");
        }
      }
      String label = (components.isEmpty() ? "\"" : ",\"") + name(each.getName(), path) + "\":";
      components.add(new Component(label, opened(each.getAccessor(), path), shape));
    }
    var types = Stream.of(type.getRecordComponents()).map(RecordComponent::getType);
    var constructor = type.getDeclaredConstructor(types.toArray(Class<?>[]::new));
    return new Shape.Struct(opened(constructor, path), List.copyOf(components));
  }

  private static int since(AnnotatedElement element) {
    Since since = element.getAnnotation(Since.class);
    return since == null ? 1 : since.value();
  }

  private static String name(String name, List<Type> path) {
    if (!name.matches("[A-Za-z]\\w*")) {
      throw unsupported(path, name + " must be an ASCII letter, and then letters, digits or _");
    }
    return name;
  }

  private static <T extends AccessibleObject> T opened(T member, List<Type> path) {
    if (!member.trySetAccessible()) {
      throw unsupported(path, "open its package to the module io.hotshot4j.state");
    }
    return member;
  }

  private static UnsupportedOperationException unsupported(List<Type> path, String why) {
    String names = String.join(" > ", path.stream().map(Type::getTypeName).toList());
    return new UnsupportedOperationException("cannot encode " + names + ": " + why);
  }
}

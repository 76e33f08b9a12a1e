package io.hotshot4j.state.typed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.typed.EarlierRules;
import java.util.Arrays;
import java.util.List;

/** The keys of a table in the store: its name and the key's parts, separated by slashes. */
final class TableKeyCodec {
  private final String table;
  private final Shape shape;
  private final List<Scalar> parts;
  private final boolean hasString;

  TableKeyCodec(String table, Shape shape) {
    List<Shape> shapes =
        shape instanceof Shape.Struct struct
            ? struct.components().stream().map(Shape.Component::shape).toList()
            : List.of(shape);
    if (shapes.isEmpty() || !shapes.stream().allMatch(Scalar.class::isInstance)) {
      throw new UnsupportedOperationException(
          "a key of " + table + " must be " + Scalar.TYPES + ", or a record of those");
    }
    this.table = table;
    this.shape = shape;
    this.parts = shapes.stream().map(Scalar.class::cast).toList();
    this.hasString = parts.stream().anyMatch(Scalar.Text.class::isInstance);
  }

  /** Returns whether a part is a string. The forms of all other parts sort as their values do. */
  boolean hasString() {
    return hasString;
  }

  Bytes encode(Object key) {
    return Bytes.ofUtf8(
        shape instanceof Shape.Struct struct
            ? join(struct.components().stream().map(it -> it.of(key)).toArray())
            : join(key));
  }

  Bytes prefix(Object... leading) {
    if (leading.length >= parts.size()) {
      throw new IllegalArgumentException(
          "a scan of " + table + " takes at most " + (parts.size() - 1) + " leading components");
    }
    return Bytes.ofUtf8(join(leading) + "/");
  }

  Object decode(Bytes stored) {
    String[] texts = stored.utf8().split("/", -1);
    if (texts.length == parts.size() + 1) {
      Object[] values = new Object[parts.size()];
      Arrays.setAll(values, i -> parts.get(i).fromKey(texts[i + 1]));
      Object key = shape instanceof Shape.Struct struct ? struct.create(values) : values[0];
      if (encode(key).equals(stored)) {
        return key;
      }
    }
    throw new IllegalArgumentException(stored + " is not a key of the table " + table);
  }

  private String join(Object... values) {
    StringBuilder key = new StringBuilder(table);
    for (int i = 0; i < values.length; i++) {
      key.append('/').append(part(i, values[i]));
    }
    return key.toString();
  }

  private String part(int index, Object value) {
    try {
      return parts.get(index).toKey(value);
    } catch (ClassCastException | NullPointerException e) {
      if (EarlierRules.apply()) {
        throw e; // A machine may catch the other type, and so would replay differently.
      }
      String expected =
          shape instanceof Shape.Struct struct
              ? struct.components().get(index).describe()
              : "the table's type of keys";
      throw new IllegalArgumentException(
          "part %s of a key of %s must be %s, not %s"
              .formatted(
                  index + 1,
                  table,
                  expected,
                  value == null ? "null" : value.getClass().getSimpleName()),
          e);
    }
  }
}

package io.hotshot4j.state.typed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.typed.EarlierRules;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Converts between values and JSON in printable ASCII. Each value has exactly one encoding, and all
 * other input is refused. Thread-safe.
 *
 * <p>It supports {@code long}, {@code int}, {@code BigInteger} from 0 to 2^256 - 1, {@code
 * BigDecimal} (without its trailing zeros), {@code boolean}, {@code String}, {@code Instant}
 * (rounded down to milliseconds), {@code LocalDate}, {@code UUID}, {@link Bytes}, {@link Account},
 * enums, records and sealed interfaces of records. Components may also be a {@code List}, an {@code
 * Optional} or a {@code Map}, which is decoded in the order of its keys. No value is null, and no
 * type contains itself. A record's constructor may throw to refuse a value.
 *
 * <p>The encoding depends on simple names and on the order of a record's components, but not on the
 * order of records or enum constants.
 *
 * @param <T> the type of values
 */
public final class Codec<T> {
  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return JsonShapeFactory.of(type, List.of());
        }
      };

  final Shape shape;

  private final Type type;

  /** Whether this is the codec of calls or of a query's answer. */
  private final boolean isDeclared;

  private Codec(Shape shape, Type type, boolean isDeclared) {
    this.isDeclared = isDeclared;
    this.type = type;
    this.shape = shape;
  }

  /**
   * Returns the codec of a type. A named module must open the type's package to this module.
   *
   * @throws UnsupportedOperationException if the type cannot be encoded
   */
  public static <T> Codec<T> of(Class<T> type) {
    return new Codec<>(SHAPES.get(type), type, false);
  }

  /** Like {@link #of}, for calls, which may have every type under any state rules. */
  static <T> Codec<T> declared(Class<T> type) {
    return new Codec<>(SHAPES.get(type), type, true);
  }

  /**
   * Returns the codec of a query's answer.
   *
   * @throws UnsupportedOperationException unless the class itself declares that it implements
   *     {@link Query}, with a type that can be encoded
   */
  public static <A> Codec<A> ofAnswer(Class<? extends Query<? extends A>> query) {
    for (Type each : query.getGenericInterfaces()) {
      if (each instanceof ParameterizedType declared && declared.getRawType().equals(Query.class)) {
        Type answer = declared.getActualTypeArguments()[0];
        return new Codec<>(JsonShapeFactory.of(answer, List.of()), answer, true);
      }
    }
    throw new UnsupportedOperationException(
        query.getName()
            + " must be a record that names its answer, as in 'implements Query<Long>'");
  }

  /**
   * Returns the encoding of a value.
   *
   * @throws IllegalArgumentException if it contains null, an unpaired surrogate, or a number that
   *     violates {@link Positive}
   */
  public Bytes encode(T value) {
    requireAllowedByRules();
    StringBuilder json = new StringBuilder();
    shape.write(Shape.present(value), json);
    return Bytes.ofUtf8(json.toString());
  }

  /**
   * Returns the value that has this encoding, in any version of the machine. A machine that decodes
   * outside input itself, such as a message from L1, must use {@link #decode(Bytes, int)}.
   *
   * @throws IllegalArgumentException if there is none. The message says what was expected where
   */
  public T decode(Bytes json) {
    return decode(json, Integer.MAX_VALUE);
  }

  /**
   * Decodes a value like {@link #decode(Bytes)}, but refuses records and enum constants that {@link
   * Since} assigns to a version after {@code machineVersion}.
   *
   * @param machineVersion the version in force, which {@code state.machineVersion()} returns
   */
  public T decode(Bytes json, int machineVersion) {
    requireAllowedByRules();
    Cursor in = new Cursor(json, machineVersion);
    @SuppressWarnings("unchecked") // The shape is that of T.
    T value = (T) shape.read(in);
    in.expectEnd();
    // A scalar accepts only its own encoding, but a record's constructor may change its values.
    if (!(shape instanceof Scalar) && !encode(value).equals(json)) {
      throw new IllegalArgumentException(
          "expected values that the records' constructors leave unchanged");
    }
    return value;
  }

  /**
   * Throws in a block under earlier state rules if the type was unsupported then. A call that has
   * failed on such a type, for example in an event, must fail again in a replay. Declared types
   * need no check, because a machine with an unsupported one could not start.
   */
  void requireAllowedByRules() {
    if (!isDeclared && EarlierRules.apply() && shape.needsFourthRules()) {
      throw new UnsupportedOperationException(
          "cannot encode %s: outside of calls, BigDecimal, LocalDate, UUID and Map need state rules version 4; switch to it first"
              .formatted(this));
    }
  }

  /** Returns the accounts in a value at any depth, each once and in the order of the encoding. */
  public List<Account> accountsIn(T value) {
    Set<Account> accounts = new LinkedHashSet<>();
    shape.addAccounts(Shape.present(value), accounts);
    return List.copyOf(accounts);
  }

  /** Returns a description of the type for clients, in JSON. */
  public String schema() {
    return shape.schema();
  }

  /** Returns the name of the type. */
  @Override
  public String toString() {
    return type instanceof Class<?> named ? named.getSimpleName() : type.getTypeName();
  }
}

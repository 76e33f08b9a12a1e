package io.hotshot4j.server.internal.api;

import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Query;
import io.hotshot4j.state.typed.Table;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The types that a state machine publishes to its clients: those of its calls, key-value tables,
 * queries, call results and events.
 *
 * @param result the declared type of call results; if empty, each is encoded by its own class
 */
public record MachineTypes(
    Optional<Class<?>> calls,
    List<Table<?, ?>> tables,
    List<Class<? extends Query<?>>> queries,
    Optional<Class<?>> result,
    List<Class<? extends Record>> events) {
  /** The types of a machine that declares none. */
  public static final MachineTypes NONE =
      new MachineTypes(Optional.empty(), List.of(), List.of(), Optional.empty(), List.of());

  /** Checks that clients can tell the types apart, and that they can be encoded. */
  public MachineTypes {
    requireDistinct(
        tables.stream().map(Table::name),
        "each table needs its own name, or they share their keys");
    requireDistinct(queries.stream().map(Class::getSimpleName), "each query needs its own name");
    requireDistinct(events.stream().map(Class::getSimpleName), "each event needs its own name");
    for (Class<? extends Query<?>> query : queries) {
      if (!query.isRecord() || !query.getSimpleName().matches("\\w+")) {
        throw new IllegalArgumentException(
            query.getName() + " must be a record with an ASCII name");
      }
      Codec.of(query);
      Codec.ofAnswer(query);
    }
    events.forEach(Codec::of);
    result.ifPresent(Codec::of);
  }

  private static void requireDistinct(Stream<String> names, String problem) {
    Set<String> seen = new HashSet<>();
    if (!names.allMatch(seen::add)) {
      throw new IllegalArgumentException(problem);
    }
  }

  public MachineTypes withCalls(Class<?> type) {
    return new MachineTypes(Optional.of(type), tables, queries, result, events);
  }

  public MachineTypes withResult(Class<?> type) {
    return new MachineTypes(calls, tables, queries, Optional.of(type), events);
  }

  public MachineTypes plusTables(List<? extends Table<?, ?>> more) {
    return new MachineTypes(calls, concat(tables, more), queries, result, events);
  }

  public MachineTypes plusQuery(Class<? extends Query<?>> type) {
    return new MachineTypes(calls, tables, concat(queries, List.of(type)), result, events);
  }

  public MachineTypes plusEvent(Class<? extends Record> type) {
    return new MachineTypes(calls, tables, queries, result, concat(events, List.of(type)));
  }

  private static <T> List<T> concat(List<T> first, List<? extends T> more) {
    return Stream.concat(first.stream(), more.stream()).toList();
  }

  /** Returns the fields of {@code /v0/info} that describe the types. Undeclared ones are absent. */
  public ObjectNode schemas() {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    all.set("calls", calls.map(it -> LooseJson.schema(Codec.of(it))).orElse(all.nullNode()));
    ObjectNode byName = all.putObject("tables");
    for (Table<?, ?> table : tables.stream().sorted(Comparator.comparing(Table::name)).toList()) {
      ObjectNode entry = byName.putObject(table.name());
      entry.set("key", LooseJson.schema(table.keys()));
      entry.set("value", LooseJson.schema(table.values()));
    }
    for (Class<? extends Query<?>> query : queries) {
      ObjectNode entry = all.withObjectProperty("queries").putObject(query.getSimpleName());
      entry.set("args", LooseJson.schema(Codec.of(query)));
      entry.set("answer", LooseJson.schema(Codec.ofAnswer(query)));
    }
    result.ifPresent(it -> all.set("result", LooseJson.schema(Codec.of(it))));
    events.forEach(it ->
        all.withObjectProperty("events").set(it.getSimpleName(), LooseJson.schema(Codec.of(it))));
    return all;
  }
}

package io.hotshot4j.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.state.internal.exec.L1Calls;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Stores the state machine's call, result and table types at each start, and compares them with
 * those of the previous start. Old and new code must agree on every version of the machine that
 * both implement, or nodes would diverge.
 */
final class SchemaChangeCheck {
  private static final String RESULTS = "the results of version ";
  private static final String L1_CALLS = "l1Calls";

  private final int version;

  /**
   * The codecs of the calls, the results and each table's keys and values, by a name that stays the
   * same when a type changes.
   */
  private final Map<String, Codec<?>> codecs = new TreeMap<>();

  /** The versions of the machine that run calls from L1. */
  private final List<Integer> withL1Calls;

  SchemaChangeCheck(StateMachine<?> machine, List<Table<?, ?>> tables, Genesis genesis) {
    version = machine.machineVersion();
    withL1Calls =
        IntStream.rangeClosed(1, version)
            .filter(each -> L1Calls.areEnabled(machine, each, genesis))
            .boxed()
            .toList();
    if (machine instanceof TypedMachine<?, ?> typed) {
      codecs.put("the calls", Codec.of(typed.callType()));
    }
    for (int each = 1; each <= version; each++) {
      String name = RESULTS + each;
      machine.resultType(each).ifPresent(type -> codecs.put(name, Codec.of(type)));
    }
    for (Table<?, ?> table : tables) {
      codecs.put("the keys of the table " + table.name(), table.keys());
      codecs.put("the values of the table " + table.name(), table.values());
    }
  }

  /**
   * Compares the current types with those in the file, and then writes the current ones to it.
   *
   * @param hasRun whether the node may have used the file's types
   * @param hasFourthRules whether declared results and calls from L1 affect the commitment
   * @throws HotShotException if they conflict
   */
  void update(Path file, boolean hasRun, boolean hasFourthRules) {
    try {
      Map<String, Json> types = new TreeMap<>();
      for (var each : codecs.entrySet()) {
        types.put(each.getKey(), Json.parse("a schema", each.getValue().schema().getBytes(UTF_8)));
      }
      byte[] content =
          Json.write(
              new TreeMap<>(Map.of("version", version, "types", types, L1_CALLS, withL1Calls)));
      if (hasRun && Files.exists(file)) {
        byte[] stored = Files.readAllBytes(file);
        if (Arrays.equals(stored, content)) {
          return;
        }
        Json before = Json.parse("it", stored);
        if (hasFourthRules) {
          requireSameDeclarations(before, file);
          requireSameL1Calls(before, file);
        }
        compare(before, types, file);
      }
      DurableFiles.write(file, content);
    } catch (IOException e) {
      throw new HotShotException(
          "Cannot update %s: %s. If the file is damaged, delete it"
              .formatted(file, FailureText.describe(e)),
          e);
    }
  }

  /** Throws if a version that both starts have declares its results in only one of them. */
  private void requireSameDeclarations(Json stored, Path file) throws IOException {
    long shared = Math.min(version, stored.field("version").integer());
    for (int each = 1; each <= shared; each++) {
      boolean isDeclared = codecs.containsKey(RESULTS + each);
      if (isDeclared != stored.field("types").has(RESULTS + each)) {
        throw new HotShotException(
            ("resultType(%d) %s, unlike at this node's last start. The node would diverge. Keep it"
                    + " as it was up to version %d, raise the machine's version, and change it from"
                    + " there on. If the last start had the wrong code, delete %s")
                .formatted(each, isDeclared ? "declares a type" : "is empty", shared, file));
      }
    }
  }

  /** Throws if a version that both starts have runs calls from L1 in only one of them. */
  private void requireSameL1Calls(Json stored, Path file) throws IOException {
    List<Long> before = new ArrayList<>();
    for (Json each : stored.has(L1_CALLS) ? stored.field(L1_CALLS).items() : List.<Json>of()) {
      before.add(each.integer());
    }
    long shared = Math.min(version, stored.field("version").integer());
    for (int each = 1; each <= shared; each++) {
      boolean runs = withL1Calls.contains(each);
      if (runs != before.contains((long) each)) {
        throw new HotShotException(
            ("Version %d of the machine %s calls from L1, unlike at this node's last start. The"
                    + " node would diverge. Keep runsL1Calls as it was up to version %d, raise the"
                    + " machine's version, and change it from there on. If the last start had the"
                    + " wrong code, delete %s")
                .formatted(each, runs ? "runs" : "does not run", shared, file));
      }
    }
  }

  private void compare(Json stored, Map<String, Json> types, Path file) throws IOException {
    long shared = Math.min(version, stored.field("version").integer());
    // Detect a renamed table. Adding or removing a table is allowed, but doing both within one
    // version of the state machine counts as a rename, and is refused.
    Optional<String> renamed =
        stored.field("version").integer() != version
            ? Optional.empty()
            : stored.field("types").keys().stream()
                .filter(it -> !types.containsKey(it))
                .findFirst()
                .map("they are new, and replace "::concat);
    for (var each : types.entrySet()) {
      Json before = stored.field("types").field(each.getKey());
      Optional<String> change =
          before.isNull()
              ? renamed
              : change(String.valueOf(codecs.get(each.getKey())), before, each.getValue(), shared);
      if (change.isPresent()) {
        throw new HotShotException(
            ("The type of %s differs from that of this node's last start: %s. The node could diverge."
                    + " Keep the types of version %d as they were. Raise the machine's version, and add a call or constant"
                    + " with @Since(%d), or a new table that the migration fills."
                    + " If the last start had the wrong types, or only the list of served tables has changed, delete %s")
                .formatted(each.getKey(), change.get(), shared, shared + 1, file));
      }
    }
  }

  /**
   * Describes the first difference between two type schemas, ignoring the parts that were added
   * after this version of the state machine.
   */
  private static Optional<String> change(String path, Json before, Json now, long version)
      throws IOException {
    if (!kind(before).equals(kind(now))) {
      return Optional.of("%s was %s, and is now %s".formatted(path, kind(before), kind(now)));
    }
    if (now.has("item")) {
      Optional<String> ofKey =
          now.has("key")
              ? change(path + ".key", before.field("key"), now.field("key"), version)
              : Optional.empty();
      return ofKey.isPresent()
          ? ofKey
          : change(path, before.field("item"), now.field("item"), version);
    }
    Map<String, Json> old = parts(before, version);
    Map<String, Json> parts = parts(now, version);
    for (var each : parts.entrySet()) {
      String name = path + "." + each.getKey();
      Json known = old.get(each.getKey());
      Optional<String> change =
          known == null
              ? Optional.of(name + " is new")
              : change(name, known, each.getValue(), version);
      if (change.isPresent()) {
        return change;
      }
    }
    boolean isSame = List.copyOf(old.keySet()).equals(List.copyOf(parts.keySet()));
    return isSame
        ? Optional.empty()
        : Optional.of("%s had %s, and now has %s".formatted(path, old.keySet(), parts.keySet()));
  }

  /** Describes a type's kind and limits, without its fields or other nested types. */
  private static String kind(Json type) throws IOException {
    StringBuilder text =
        new StringBuilder(type.has("type") ? type.field("type").text() : "constant");
    for (String name : List.of("min", "max", "positive", "since")) {
      if (type.has(name)) {
        text.append(", ").append(name).append(' ').append(type.field(name).plain());
      }
    }
    return text.toString();
  }

  private static Map<String, Json> parts(Json type, long version) throws IOException {
    Map<String, Json> parts = new LinkedHashMap<>();
    Json all = type.field(type.has("cases") ? "cases" : "fields");
    for (Json each : all.isNull() ? List.<Json>of() : all.items()) {
      if (!each.has("since") || each.field("since").integer() <= version) {
        parts.put(each.field("name").text(), each);
      }
    }
    return parts;
  }
}

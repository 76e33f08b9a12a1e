package io.hotshot4j.checks;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.ClassFile;

/**
 * The parts of the API that must not grow. A component added to a released record needs a bridge
 * constructor and breaks record patterns, and a type exported by core or sim has to stay for ever.
 */
final class FrozenApi {
  private static final String CLOSED = "io/hotshot4j/(core|sim)/.*";

  /**
   * Release 3 has it as an internal case of an exported sealed interface; see
   * doc/design/packaging.md#internal-effects.
   */
  private static final String MOVED = "io/hotshot4j/core/message/CommitVote.class";

  private FrozenApi() {}

  /** Compares two sets of exported classes, each by the names of its files. */
  static List<String> growth(Map<String, byte[]> released, Map<String, byte[]> now)
      throws IOException {
    List<String> complaints = new ArrayList<>();
    for (Map.Entry<String, byte[]> file : now.entrySet()) {
      ClassFile type = parse(file.getValue());
      byte[] before = released.get(file.getKey());
      if (!isVisible(type, now)) {
        continue;
      }
      if (before == null || !isVisible(parse(before), released)) {
        if (file.getKey().matches(CLOSED) && !file.getKey().equals(MOVED)) {
          complaints.add(type.getName() + " is a new type: put it into an internal package");
        }
      } else if (type.getSuperclass().equals("java.lang.Record")
          && components(type) > components(parse(before))) {
        complaints.add(
            type.getName()
                + " has a new component: use a builder for settings, an interface for reports");
      }
    }
    return complaints;
  }

  private static boolean isVisible(ClassFile type, Map<String, byte[]> classes) throws IOException {
    int nested = type.getName().lastIndexOf('$');
    byte[] outer =
        nested < 0
            ? null
            : classes.get(type.getName().substring(0, nested).replace('.', '/') + ".class");
    return AccessFlag.isPublic(type.getAccessFlags())
        && (outer == null || isVisible(parse(outer), classes));
  }

  /** The Record attribute begins with their number. */
  private static int components(ClassFile record) {
    byte[] attribute = record.getAttribute("Record").get();
    return (attribute[0] & 0xff) << 8 | attribute[1] & 0xff;
  }

  private static ClassFile parse(byte[] compiled) throws IOException {
    return new ClassFile(new DataInputStream(new ByteArrayInputStream(compiled)));
  }
}

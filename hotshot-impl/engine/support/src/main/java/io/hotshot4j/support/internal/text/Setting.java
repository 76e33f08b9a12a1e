package io.hotshot4j.support.internal.text;

/**
 * A setting or operation that the library's messages recommend to the user. It prints as the Java
 * call, unless a program that owns the process has given it another name, such as a command-line
 * option. The constants here are those of the engine's messages; higher layers declare their own.
 * See doc/design/packaging.md#advice-in-messages.
 *
 * @param id the key under which a program names this setting; a literal, so that tests can find it
 * @param javaName the text to print if no program has named this setting
 * @param argumentFormat the format of an argument that follows {@code javaName}
 */
public record Setting(String id, String javaName, String argumentFormat) {
  public static final Setting FIRST_START = new Setting("FIRST_START", "StartMode.FOUNDING");
  public static final Setting EXISTING_NETWORK =
      new Setting("EXISTING_NETWORK", "StartMode.EXISTING");
  public static final Setting REJOIN = new Setting("REJOIN", "StartMode.REJOINING");
  public static final Setting FORCE_REJOIN = new Setting("FORCE_REJOIN", "NodeBuilder.forceRejoin");
  public static final Setting RECOVER_FROM =
      new Setting("RECOVER_FROM", "NodeBuilder.recoverJointly", " at the block %s");
  public static final Setting RECOVER_FROM_BACKUPS =
      new Setting("RECOVER_FROM_BACKUPS", "NodeBuilder.recoverFromBackups", " at the block %s");
  public static final Setting RECOVER_WITHOUT =
      new Setting("RECOVER_WITHOUT", "absent members in recoverJointly");
  public static final Setting CHECKPOINT = new Setting("CHECKPOINT", "NodeBuilder.checkpoint");
  public static final Setting VIEW_TIMEOUT = new Setting("VIEW_TIMEOUT", "Timing.withViewTimeout");
  public static final Setting RETENTION =
      new Setting("RETENTION", "NodeOptions.withRetainedBlocks");
  public static final Setting PEER_OBSERVERS =
      new Setting("PEER_OBSERVERS", "MeshOptions.withObservers");
  public static final Setting CHECK = new Setting("CHECK", "ChainTools.check");

  /** Creates a setting whose Java call takes its argument in parentheses. */
  public Setting(String id, String javaName) {
    this(id, javaName, "(%s)");
  }

  /** Returns the system property that holds a program's name for a setting. */
  public static String property(String id) {
    return "hotshot4j.internal.setting." + id;
  }

  /**
   * Returns this setting with a value, as a message should show it: as a Java call, a command-line
   * option or a quoted command.
   */
  public String with(Object value) {
    String name = toString();
    if (name.equals(javaName)) {
      return name + argumentFormat.formatted(value);
    }
    return name.endsWith("'")
        ? name.substring(0, name.length() - 1) + " " + value + "'"
        : name + " " + value;
  }

  @Override
  public String toString() {
    return System.getProperty(property(id), javaName);
  }
}

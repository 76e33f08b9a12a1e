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
public record SettingName(String id, String javaName, String argumentFormat) {
  public static final SettingName MARK_NEW_KEY =
      new SettingName("MARK_NEW_KEY", "NextStart.markNewKey");
  public static final SettingName REJOIN = new SettingName("REJOIN", "NextStart.rejoin");
  public static final SettingName REJOIN_AGAIN = new SettingName("REJOIN_AGAIN", "NextStart.again");
  public static final SettingName FORCE_REJOIN =
      new SettingName("FORCE_REJOIN", "NextStart.forceRejoin");
  public static final SettingName RECOVER_FROM =
      new SettingName("RECOVER_FROM", "NextStart.recoverJointly", " at the block %s");
  public static final SettingName RECOVER_FROM_BACKUPS =
      new SettingName("RECOVER_FROM_BACKUPS", "NextStart.recoverFromBackups", " at the block %s");
  public static final SettingName CHECKPOINT =
      new SettingName("CHECKPOINT", "NodeBuilder.checkpoint");
  public static final SettingName VIEW_TIMEOUT =
      new SettingName("VIEW_TIMEOUT", "Timing.withViewTimeout");
  public static final SettingName RETENTION =
      new SettingName("RETENTION", "NodeOptions.withRetainedBlocks");
  public static final SettingName PEER_OBSERVERS =
      new SettingName("PEER_OBSERVERS", "MeshOptions.withObservers");
  public static final SettingName CHECK = new SettingName("CHECK", "ChainTools.check");

  /** Creates a setting whose Java call takes its argument in parentheses. */
  public SettingName(String id, String javaName) {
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

package io.hotshot4j.node.internal;

import io.hotshot4j.support.internal.text.SettingName;

/** The names of the settings that a node's log and error messages tell the operator to use. */
public final class NodeAdviceNames {
  public static final SettingName MEMBER_ENTRY =
      new SettingName("MEMBER_ENTRY", "ChangeFile.format(Seat.of(key))");
  public static final SettingName CHANGE_FILE = new SettingName("CHANGE_FILE", "ChangeFile.write");
  public static final SettingName BACKUP_WITH_KEY =
      new SettingName("BACKUP_WITH_KEY", "ChainTools.backupWithKey");
  public static final SettingName IMPORT_CHECKPOINT =
      new SettingName("IMPORT_CHECKPOINT", "ChainTools.checkpoint", " at %s");

  private NodeAdviceNames() {}
}

package io.hotshot4j.node.internal;

import io.hotshot4j.support.internal.text.Setting;

/** The names of the settings that a node's log and error messages tell the operator to use. */
public final class NodeSettingNames {
  public static final Setting MEMBER_ENTRY =
      new Setting("MEMBER_ENTRY", "ChangeFile.format(Seat.of(key))");
  public static final Setting CHANGE_FILE = new Setting("CHANGE_FILE", "ChangeFile.write");
  public static final Setting BACKUP_WITH_KEY =
      new Setting("BACKUP_WITH_KEY", "ChainTools.backupWithKey");
  public static final Setting IMPORT_CHECKPOINT =
      new Setting("IMPORT_CHECKPOINT", "ChainTools.checkpoint", " at %s");

  private NodeSettingNames() {}
}

package io.hotshot4j.program.internal.recovery;

/**
 * The situations that the {@code recover} command distinguishes, each with its own next step.
 * {@link AdviceText} explains each one.
 */
enum Situation {
  UNFINISHED_RESTORE,
  DAMAGED_RECORD,
  DAMAGED_FILES,
  NO_KEY,
  NO_OWN_ANSWER,
  RUNS_ELSEWHERE,
  COPIED,
  OTHER_CHAIN,
  MISSED_RECOVERY,
  CHAINS_DIFFER,
  STOPPED,
  LOST_DISK,
  READY,
  NOT_READY,
  UNREACHABLE,
  TOO_FEW_KEYS,
  NO_BLOCKS,
  JOINT_RECOVERY,
  LATER_BLOCKS,
  FROM_BACKUPS,
  RECOVERING,
  HELD
}

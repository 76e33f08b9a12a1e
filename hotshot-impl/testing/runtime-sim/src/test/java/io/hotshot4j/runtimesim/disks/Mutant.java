package io.hotshot4j.runtimesim.disks;

/** Behaviours that the run must find. */
enum Mutant {
  NONE,
  /** Takes every key for new, so that a quorum of empty storages bootstraps a network. */
  EVERY_KEY_IS_NEW,
  /** Repeats the last rejoin or recovery before every start, as a forgotten setting would. */
  ACTION_STAYS_SET
}

package io.hotshot4j.runtimesim.internal.rollup;

import java.util.EnumSet;
import java.util.List;

/** The events of a rollup. A run counts an event under its name once it has taken effect. */
enum Event {
  /** Any number of processes are killed or paused. */
  CRASH,
  /** Any number of machines lose power. */
  POWER_LOSS,
  /** A node starts again on an empty directory. */
  LOST_DISK,
  /** A node loses its disk, and starts from an older backup. */
  RESTORE,
  /** A node's directory is replaced by an older copy. */
  ROLLED_BACK_DISK,
  /** Members with a third of the stake or more lose their disks, and all recover jointly. */
  JOINT_RECOVERY,
  /** All nodes lose their disks, and the members recover from a backup, jointly or by force. */
  ALL_DISKS_LOST,
  /** A new observer starts, from a snapshot if the others have pruned. */
  JOIN,
  /** The nodes get the machine's next version, one at a time. */
  UPGRADE,
  /** A network with state rules version 2 switches to the newest. */
  RULES_SWITCH,
  /** The machine cannot execute a deposit, so the operators fail it. */
  BAD_MESSAGE,
  /** A user withdraws to the bridge's own address. */
  WITHDRAWAL_TO_BRIDGE,
  /** Members are added, removed or given other stakes. */
  CHANGE,
  /** A change in which only the next members have the machine's next version. */
  OUTDATED_LEAVERS,
  /** A member loses its machine with all keys, and is replaced. */
  LOST_MEMBER,
  /** A member continues with a new Ethereum key, because its own is lost. */
  LOST_ETHEREUM_KEY,
  /** Any number of members are restarted with a wrong Ethereum key. */
  WRONG_ETHEREUM_KEY,
  /** The faulty member sends nothing, or nothing that concerns L1. */
  SILENT_MEMBER,
  /** The faulty member forges entries from L1, and signatures. */
  LYING_MEMBER,
  /** The faulty member runs two nodes with one key. */
  TWIN,
  /** Frames are lost, delayed or duplicated, or the network is partitioned. */
  NETWORK_FAULTS,
  /** Any number of providers fail. */
  PROVIDER_FAULTS,
  /** L1 replaces blocks that are not final. */
  REORGANIZATION,
  /** All payers run out of ether. */
  EMPTY_PAYER,
  /** A client is killed during a deposit, and resumes it from its journal. */
  RESTARTED_CLIENT,
  /** L1 replaces the block of a deposit, and another takes its index. */
  REORGANIZED_DEPOSIT,
  /** The account's owner cancels a client's deposit. */
  CANCELLED_DEPOSIT,
  /** The owner speeds a deposit up, or uses its nonce for another. */
  REPLACED_DEPOSIT,
  /** The owner cancels a deposit and then makes it, before the client repeats the order. */
  DEPOSIT_BY_HAND,
  /** A client resumes a cancelled deposit at a provider that answers zero for pruned states. */
  PRUNED_PROVIDER,
  /** A user deposits for an account that nobody controls, and transfers to it. */
  UNSPENDABLE_ACCOUNT,
  /** A contract wallet uses the rollup. */
  CONTRACT_WALLET,
  /** A contract wallet that refuses ether uses the rollup. */
  WALLET_THAT_REFUSES_ETHER,
  /** Nobody uses the rollup for longer than the bridge's delay. */
  IDLE,
  /** L1 stands still, or no node reaches it, for almost half of the delay. */
  L1_OUTAGE,
  /** A migration takes almost half of the delay. */
  SLOW_MIGRATION,
  /** All nodes die for good, so that the holders escape. */
  ABANDONMENT,
  /** The chain runs on, but is never confirmed again, so that the holders escape. */
  NO_SETTLEMENT,
  /** The members raise the limits of a block, which are small in such a run. */
  RAISE;

  /** Returns the events from this one to another. */
  List<Event> through(Event last) {
    return List.copyOf(EnumSet.range(this, last));
  }

  boolean isLull() {
    return IDLE.through(SLOW_MIGRATION).contains(this);
  }

  boolean isHalt() {
    return this == ABANDONMENT || this == NO_SETTLEMENT;
  }

  boolean needsFaultyMember() {
    return this == SILENT_MEMBER || this == LYING_MEMBER || this == TWIN;
  }
}

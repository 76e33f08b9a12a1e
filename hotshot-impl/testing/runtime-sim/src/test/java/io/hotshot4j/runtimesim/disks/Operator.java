package io.hotshot4j.runtimesim.disks;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.recovery.PrintedAdvice;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.sim.kit.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code recover} on a machine, and then the commands that it prints. */
final class Operator {
  private static final Pattern RECOVERY =
      Pattern.compile("sim recover-from \\S+ (\\d+):(\\w+)( --backups)?");

  private final List<Machine> machines;
  private final Audit audit;
  private final Consumer<String> log;
  private final Consumer<String> count;

  /** The newest backup. */
  private Optional<Path> backup = Optional.empty();

  private long backupHeight;

  Operator(List<Machine> machines, Audit audit, Consumer<String> log, Consumer<String> count) {
    this.machines = machines;
    this.audit = audit;
    this.log = log;
    this.count = count;
  }

  void backUp(Machine machine, Path file) {
    backupHeight = ChainTools.of(machine.host.home()).backup(file).last();
    backup = Optional.of(file);
    log.accept("backs up %s at height %d".formatted(machine, backupHeight));
  }

  /** Returns whether the advice on every machine needs a backup, and there is none. */
  boolean isAtADeadEnd() {
    return backup.isEmpty()
        && machines.stream().allMatch(it -> advice(it).contains("no node has a block"));
  }

  String advice(Machine machine) {
    Map<PublicKey, HotShotNode> running = new LinkedHashMap<>();
    machines.forEach(it -> it.engine().ifPresent(engine -> running.put(it.key(), engine)));
    return PrintedAdvice.of(machine.host.home(), machine.key(), running, machine.isCopy);
  }

  void followAdvice(Machine machine) throws IOException {
    String advice = advice(machine);
    log.accept(machine + ": " + advice.replaceFirst("(?s).*Situation: ([^\n]*).*", "$1"));
    Matcher plan = RECOVERY.matcher(advice);
    if (advice.contains("if any backup or stopped node has a later block, restore that first")
        && plan.find()
        && backupHeight > Long.parseLong(plan.group(1))) {
      restore(machine);
      machine.start();
      return;
    }
    for (String line : advice.lines().filter(it -> it.startsWith("    ")).toList()) {
      run(machine, line.strip());
    }
  }

  private void run(Machine machine, String command) throws IOException {
    Matcher plan = RECOVERY.matcher(command);
    if (command.startsWith("sim run ")) {
      machine.start();
    } else if (command.startsWith("sim rejoin ")) {
      int number =
          command.contains(" --again ") ? Integer.parseInt(command.replaceFirst(".* ", "")) : 1;
      prepare(machine, "REJOIN", it -> it.again(number).rejoin());
      machine.isCopy = false;
    } else if (plan.matches()) {
      var height = new BlockHeight(Long.parseLong(plan.group(1)));
      recover(machine, height, Hash.parse(plan.group(2)), plan.group(3) != null);
    } else if (command.contains("sim restore \"$BACKUP\"")) {
      restore(machine);
    } else {
      throw new Violation("advice", "nothing has happened that calls for: " + command);
    }
  }

  private void recover(Machine machine, BlockHeight height, Hash leaf, boolean isFromBackups) {
    if (isFromBackups) {
      audit.giveUpAbove(height.value());
      machines.forEach(it -> it.copy = Optional.empty()); // They may have blocks that are given up.
      prepare(machine, "FROM_BACKUPS", it -> it.recoverFromBackups(height, leaf, List.of()));
    } else {
      prepare(machine, "JOINT_RECOVERY", it -> it.recoverJointly(height, leaf, List.of()));
    }
  }

  /** A refused command changes nothing, so the operator goes on, and asks again later. */
  private void prepare(Machine machine, String event, Consumer<NextStart> action) {
    machine
        .prepare(action)
        .ifPresentOrElse(why -> log.accept("refused: " + why), () -> count.accept(event));
  }

  /** Does what the printed line does: the key is aside meanwhile, so any node's backup will do. */
  private void restore(Machine machine) throws IOException {
    if (backup.isPresent()) {
      machine.host.loseDisk();
      Path key = machine.host.home().keyFile();
      Path aside = Files.move(key, backup.get().resolveSibling("key"));
      ChainTools.of(machine.host.home()).restore(backup.get());
      Files.move(aside, key);
      count.accept("RESTORE");
    }
  }
}

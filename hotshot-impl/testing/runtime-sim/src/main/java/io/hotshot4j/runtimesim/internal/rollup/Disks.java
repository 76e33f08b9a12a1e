package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Loses disks, and recovers from that by the guide. */
final class Disks {
  private static final Duration WAIT = Duration.ofMinutes(2);

  private final World world;
  private final Bounds bounds;
  private final Operator operator;
  private int backups;

  Disks(World world, Bounds bounds, Operator operator) {
    this.world = world;
    this.bounds = bounds;
    this.operator = operator;
  }

  Path backUp(Site site) {
    Path file = world.hosts.file("backup" + backups++);
    ChainReport blocks = site.tools().backup(file);
    world.log("backup of %s with blocks %s to %s".formatted(site, blocks.first(), blocks.last()));
    Violation.unless(
        site.tools().unknownFiles().isEmpty(),
        "backup",
        () -> site + " has files that no backup knows: " + site.tools().unknownFiles());
    if (blocks.first() > 1) {
      world.count("backups of pruned chains");
    }
    return file;
  }

  private void wipe(Site site) throws InterruptedException {
    world.log(site + " loses its disk");
    site.checkpoint = operator.checkpoint();
    site.keepDown(world.seconds(1, 30));
    site.loseDisk();
  }

  void loseOne() throws InterruptedException {
    Optional<Site> victim = bounds.impair(bounds::allowRejoin);
    if (victim.isPresent()) {
      wipe(victim.get());
      recover(victim.get(), Event.LOST_DISK);
    }
  }

  void restoreOne(Event event) throws InterruptedException {
    Site site = world.dice.pick(world.inService());
    if (!world.within(WAIT, site::canBackUp)) {
      return;
    }
    Path backup = event == Event.RESTORE ? backUp(site) : copy(site);
    BooleanSupplier isKept = world.audit.survival();
    world.sleep(0, 90);
    if (bounds.impair(it -> it.equals(site) && bounds.allowRejoin(it)).isPresent()) {
      wipe(site);
      if (!isKept.getAsBoolean()) {
        // By the guide, copies with blocks that a forced rejoin has given up are deleted.
        recover(site, Event.LOST_DISK);
        return;
      }
      if (event == Event.RESTORE) {
        site.tools().restore(backup);
      } else {
        site.prepare(NextStart::rejoin);
        site.host.restoreHome(backup);
      }
      recover(site, event);
    }
  }

  private Path copy(Site site) {
    Path copy = world.hosts.file("backup" + backups++);
    site.host.copyHome(copy);
    return copy;
  }

  void loseSeveral() throws InterruptedException {
    Map<Site, Path> saved = new HashMap<>();
    world.some(world.members()).stream()
        .filter(Site::canBackUp)
        .forEach(it -> saved.put(it, backUp(it)));
    BooleanSupplier areKept = world.audit.survival();
    world.sleep(0, world.dice.pick(List.of(0, 30)));
    // The steps by which a stake table changes the members are not known in advance.
    if (!world.within(
        WAIT, () -> bounds.areUnused() && !(world.plan.isStaked() && bounds.next.isPresent()))) {
      return;
    }
    List<Site> lost =
        Stream.generate(() -> world.some(world.members()))
            .limit(50)
            .filter(bounds::allowJointRecovery)
            .findFirst()
            .orElse(List.of());
    if (lost.isEmpty()) {
      return;
    }
    bounds.impaired.addAll(lost);
    for (Site site : lost) {
      wipe(site);
      Optional.ofNullable(saved.get(site))
          .filter(_ -> areKept.getAsBoolean())
          .ifPresent(site.tools()::restore);
    }
    operator.recoverJointly(lost);
    lost.forEach(bounds.impaired::remove);
  }

  /** Returns the restored height. The tools refuse another node's backup while the key is there. */
  private long restoreOfAnyNode(Site site, Path backup) throws IOException {
    Path aside = world.hosts.file("key");
    DurableFiles.rename(site.host.home().keyFile(), aside);
    long height = site.tools().restore(backup).chain().last();
    DurableFiles.rename(aside, site.host.home().keyFile());
    return height;
  }

  private void recover(Site site, Event event) throws InterruptedException {
    operator.rejoin(site);
    bounds.impaired.remove(site);
    world.count(event);
  }

  /** The members must not change meanwhile, because the guide asks for a backup after that. */
  void loseAll() throws IOException, InterruptedException {
    world.await(
        "the members to be ready", () -> world.members().stream().allMatch(Site::canBackUp));
    List<Site> members = world.members();
    Path backup = backUp(world.dice.pick(members));
    long height = world.audit.height();
    world.sleep(0, world.dice.pick(List.of(5, 150)));
    if (!world.within(WAIT, bounds::areUnused)) {
      return;
    }
    Optional<Path> fresh =
        world.shuffled(world.inService()).stream()
            .filter(Site::canBackUp)
            .findFirst()
            .filter(_ -> world.dice.chance(0.5))
            .map(this::backUp);
    // A backup may also have the next two blocks, undecided.
    if (fresh.isPresent() && world.anyShows(it -> it.settledHeight() > height + 2)) {
      startAllFrom(backup);
      world.await(
          "the members to be held",
          () -> members.stream().allMatch(it -> it.reports(Cause.SIGNING_HELD)));
      world.sleep(0, 120);
      world.count("newer backups after a hold");
    }
    restoreAll(fresh.orElse(backup));
  }

  /** Returns the restored height. */
  private long startAllFrom(Path backup) throws IOException, InterruptedException {
    bounds.impaired.addAll(world.inService());
    for (Site site : world.inService()) {
      wipe(site);
    }
    List<Site> members = world.shuffled(world.members());
    boolean isForced =
        members.stream().allMatch(it -> it.isInEveryQuorum(world.audit.committee()))
            && world.dice.chance(0.5);
    // In a joint recovery, the others can catch up from one restored member.
    long height = 0;
    for (Site site :
        members.subList(0, isForced ? members.size() : 1 + world.dice.below(members.size()))) {
      height = restoreOfAnyNode(site, backup);
    }
    for (Site site : members) {
      if (isForced) {
        operator.force(site);
      } else {
        operator.recoverFromBackups(site, world.audit.block(height));
      }
    }
    return height;
  }

  void restoreAll(Path backup) throws IOException, InterruptedException {
    List<Site> all = world.inService();
    world.audit.onDestroyedAbove(startAllFrom(backup));
    world.count(Event.ALL_DISKS_LOST);
    for (Site site : all) {
      operator.rejoin(site);
    }
    all.forEach(it -> it.recoversFromBackups = false);
    all.forEach(bounds.impaired::remove);
  }
}

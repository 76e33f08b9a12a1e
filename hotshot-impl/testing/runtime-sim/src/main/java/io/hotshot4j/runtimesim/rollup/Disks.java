package io.hotshot4j.runtimesim.rollup;

import io.hotshot4j.node.chain.ChainReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Loses disks, and recovers from that by the guide. */
final class Disks {
  private final World world;
  private final Bounds bounds;
  private final Operator operator;
  private int backups;

  Disks(World world, Bounds bounds, Operator operator) {
    this.world = world;
    this.bounds = bounds;
    this.operator = operator;
  }

  private Path backUp(Site site) {
    Path file = world.hosts.file("backup" + backups++);
    ChainReport blocks = site.tools().backup(file);
    world.log("backup of %s with blocks %s to %s".formatted(site, blocks.first(), blocks.last()));
    if (blocks.first() > 1) {
      world.count("backups of pruned chains");
    }
    return file;
  }

  private void wipe(Site site) throws InterruptedException {
    world.log(site + " loses its disk");
    site.checkpoint = operator.checkpoint();
    site.keepDown(world.seconds(0, 30));
    site.host.loseDisk();
  }

  void loseOne() throws InterruptedException {
    Optional<Site> victim = bounds.impair(bounds::allowRejoin);
    if (victim.isPresent()) {
      wipe(victim.get());
      recover(victim.get(), Event.LOST_DISK);
    }
  }

  void restoreOne() throws InterruptedException {
    Site site = world.dice.pick(world.inService());
    if (!world.within(Duration.ofMinutes(2), site::isReady)) {
      return;
    }
    Path backup = backUp(site);
    world.sleep(0, 90);
    if (bounds.impair(it -> it.equals(site) && bounds.allowRejoin(it)).isPresent()) {
      wipe(site);
      site.tools().restore(backup);
      recover(site, Event.RESTORE);
    }
  }

  /** Returns the restored height. The tools refuse another node's backup while the key is there. */
  private long restoreOfAnyNode(Site site, Path backup) throws IOException {
    Path aside = Files.move(site.host.home().keyFile(), world.hosts.file("key"));
    long height = site.tools().restore(backup).chain().last();
    Files.move(aside, site.host.home().keyFile());
    return height;
  }

  private void recover(Site site, Event event) throws InterruptedException {
    operator.rejoin(site);
    bounds.impaired.remove(site);
    world.count(event);
  }

  /** The members must not change meanwhile, because the guide asks for a backup after that. */
  void loseAll() throws IOException, InterruptedException {
    List<Site> members = world.members();
    world.await("the members to be ready", () -> members.stream().allMatch(Site::isReady));
    if (!members.stream().allMatch(it -> it.isInEveryQuorum(world.audit.committee()))) {
      return;
    }
    Path backup = backUp(world.dice.pick(members));
    world.sleep(0, world.dice.pick(List.of(5, 150)));
    if (!world.within(Duration.ofMinutes(2), bounds::areUnused)) {
      return;
    }
    List<Site> all = world.inService();
    bounds.impaired.addAll(all);
    Optional<Site> observer = all.stream().filter(it -> !it.isMember() && it.isReady()).findFirst();
    if (observer.isPresent() && world.dice.chance(0.5)) {
      backup = backUp(observer.get());
    }
    for (Site site : all) {
      wipe(site);
    }
    for (Site site : members) {
      world.audit.onDestroyedAbove(restoreOfAnyNode(site, backup));
      operator.force(site);
    }
    world.count(Event.ALL_DISKS_LOST);
    for (Site site : all) {
      operator.rejoin(site);
    }
    all.forEach(bounds.impaired::remove);
  }
}

package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The admitter and the stakers of a table whose seats are equal, and whose floor is four seats. */
final class Stakers {
  private static final long STAKE = 1_000_000_000;

  private final World world;
  private final String table;
  private final Set<Site> seated = new LinkedHashSet<>();

  private interface Command {
    void run(StakeTable table) throws IOException, InterruptedException;
  }

  Stakers(World world) throws IOException, InterruptedException {
    this.world = world;
    StakeTerms terms =
        StakeTerms.admittedBy(World.address("admitter").toString(), STAKE, 4 * STAKE)
            .withPeriod(Duration.ofSeconds(1));
    table =
        StakeTable.deploy(
            world.reliableProvider(), world.fund("admitter"), world.bridge.toString(), terms);
    world.stakeTable = Optional.of(table);
    seated.addAll(world.sites.subList(0, world.plan.stakes().size()));
    for (Site founder : seated) {
      register(founder);
    }
  }

  private void as(String account, Command command) throws IOException, InterruptedException {
    try (StakeTable client =
        StakeTable.builder(table, world.reliableProvider()).payer(world.fund(account)).connect()) {
      command.run(client);
    }
  }

  private void register(Site site) throws IOException, InterruptedException {
    as("admitter", it -> it.admit(World.address("staker of " + site).toString(), STAKE));
    as("staker of " + site, it -> it.register(site.host.key(), STAKE));
  }

  /** Returns when the seal is final. Repeats the steps that a reorganization has undone. */
  void change(List<Site> joiners, List<Site> leavers) throws IOException, InterruptedException {
    seated.addAll(joiners);
    leavers.forEach(seated::remove);
    Set<PublicKey> wanted = seated.stream().map(Site::key).collect(Collectors.toSet());
    try (StakeTable reader = StakeTable.builder(table, world.reliableProvider()).connect()) {
      for (int failures = 0; ; ) {
        Optional<StakeTable.Sealed> seal =
            reader
                .lastSeal()
                .filter(it ->
                    it.members().stream()
                        .map(Member::key)
                        .collect(Collectors.toSet())
                        .equals(wanted));
        if (seal.isPresent() && seal.get().l1Block() <= world.l1.finalized()) {
          return;
        }
        try {
          if (seal.isEmpty()) {
            step(reader.list().stream().map(StakeTable.Entry::key).toList());
          }
        } catch (IOException e) {
          if (++failures > 10) {
            throw e;
          }
          world.log("a staker fails: " + e.getMessage());
        }
        world.sleep(1, 3);
      }
    }
  }

  private void step(List<PublicKey> listed) throws IOException, InterruptedException {
    Optional<Site> wrong =
        world.sites.stream()
            .filter(it -> seated.contains(it) != listed.contains(it.key()))
            .findFirst();
    if (wrong.isEmpty()) {
      as("admitter", StakeTable::seal);
    } else if (seated.contains(wrong.get())) {
      register(wrong.get());
    } else {
      as("staker of " + wrong.get(), it -> it.leave(StakeTable.addressOf(wrong.get().host.key())));
    }
  }
}

package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.rollup.Deployment;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.runtimesim.internal.l1.ModelL1;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.ExitTerms;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The kinds of bridges on which a rollup runs. */
enum Bridge {
  /** The first version of the contract. */
  FIRST_BRIDGE,
  BRIDGE_WITHOUT_EXIT,
  /** With the default delay. */
  BRIDGE_WITH_EXIT,
  /** With a delay that a run can exceed, and that only the model accepts. */
  BRIDGE_WITH_SHORT_DELAY;

  boolean hasExit() {
    return this == BRIDGE_WITH_EXIT || this == BRIDGE_WITH_SHORT_DELAY;
  }

  EthereumAddress deploy(World world) throws IOException, InterruptedException {
    world.count(this);
    long step = world.dice.pick(List.of(2, 4, 4));
    Deployment usual = Rollup.deployment(Membership.of(world.genesis)).step(step);
    return switch (this) {
      case FIRST_BRIDGE ->
          create(world, BridgeKind.state(ModelL1.CHAIN_ID).v1(), step, MessageQueue.WINDOW);
      case BRIDGE_WITHOUT_EXIT -> create(world, usual.withoutExit());
      case BRIDGE_WITH_EXIT -> create(world, usual.balances(world.cash().table()));
      case BRIDGE_WITH_SHORT_DELAY -> {
        world.l1.allowDelay(Plan.SHORT_DELAY);
        var exit = new ExitTerms(Plan.SHORT_DELAY, world.cash().table().storePrefix());
        Duration window =
            world.dice.pick(List.of(MessageQueue.WINDOW, Plan.SHORT_DELAY.dividedBy(4)));
        yield create(world, BridgeKind.state(ModelL1.CHAIN_ID, Optional.of(exit)), step, window);
      }
    };
  }

  private static EthereumAddress create(World world, Deployment deployment)
      throws IOException, InterruptedException {
    return EthereumAddress.parse(
        deployment.deploy(world.reliableProvider(), world.fund("deployer")));
  }

  /** Creates a bridge that a {@link Deployment} would refuse. */
  private static EthereumAddress create(World world, BridgeKind kind, long step, Duration window)
      throws IOException, InterruptedException {
    BridgeCreation contracts = kind.startingWith(Membership.of(world.genesis), step, window);
    try (L1Client l1 = L1Client.borrow(world.reliableProvider())) {
      return Sender.wallet(l1, Payer.of(world.fund("deployer")))
          .pay(payment -> {
            contracts.create(payment);
            return contracts.bridge();
          });
    }
  }
}

package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A contract on L1, which cannot sign. It deposits for itself, gets transfers, and spends through
 * messages from L1. One that refuses ether withdraws to another address.
 */
final class ContractWallet extends Holder {
  final boolean takesEther;

  private final Workload.Cash cash;
  private final List<User> friends;

  ContractWallet(World world, String name, boolean takesEther, List<User> friends) {
    super(
        world,
        new Workload.Wallet(
            name,
            new PublicKey(World.address(name).bytes()),
            World.address(takesEther ? name : "heir of " + name).bytes()),
        World.address(name),
        new Client(world, "keeper of " + name));
    this.takesEther = takesEther;
    this.friends = friends;
    cash = world.cash();
    world.fund(name);
    world.l1.addWallet(address, takesEther);
  }

  @Override
  void act(BooleanSupplier isOver) throws InterruptedException {
    world.await("the rules under which it can spend", world::hasNewestRules);
    depositWithoutClient();
    world.count(takesEther ? Event.CONTRACT_WALLET : Event.WALLET_THAT_REFUSES_ETHER);
    while (awaitTurn(45, isOver)) {
      switch (dice.below(6)) {
        case 0 -> depositWithoutClient();
        case 1, 2 -> receive();
        case 3 -> call(world.workload.call(account, dice.below(Integer.MAX_VALUE)));
        case 4 -> withdraw();
        default -> claim();
      }
    }
    world.time.sleep(LIFETIME); // A transfer that is in doubt may still run.
  }

  @Override
  void depositWithoutClient() {
    long gwei = world.books.newAmount();
    while (!takesEther && cash.refuses(gwei)) {
      gwei = world.books.newAmount(); // No contract could pay its refund while the chain runs.
    }
    int padding = dice.chance(0.5) ? 32 - EthereumAddress.LENGTH : 0;
    Bytes data = Bytes.ofHex("00".repeat(padding) + address.bytes().toHex());
    Order order = new Order(address, gwei, data, Optional.empty());
    if (order.payWithoutClient(world) && padding > 0) {
      world.count("padded deposits");
    }
  }

  private void receive() throws InterruptedException {
    if (world.books.allowGift()) {
      dice.pick(friends).give(cash, this);
    }
  }

  /** Sends the call as a message, and gives the chain time to deliver it. */
  @Override
  boolean call(Transaction call) throws InterruptedException {
    long index = world.l1.latest().messages(world.bridge).size();
    Bytes send = InboxContract.send(0, call.bytes());
    if (world.l1.transact(address, world.bridge, send, BigInteger.ZERO)
        && world.within(Duration.ofMinutes(2), () -> world.hasDelivered(index))) {
      world.count("calls through L1");
    }
    return false;
  }
}

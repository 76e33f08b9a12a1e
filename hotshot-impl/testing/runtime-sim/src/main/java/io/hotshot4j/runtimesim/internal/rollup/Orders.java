package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.runtimesim.internal.l1.ModelProvider;
import io.hotshot4j.sim.kit.Dice;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Makes a user's deposits, lets events disturb them, and repeats each until it is paid. */
final class Orders {
  /** The data of deposits that it makes next. */
  final Queue<Bytes> unusual = new ArrayDeque<>();

  /** Each of these happens to one of the next deposits. */
  final Queue<Event> mishaps = new ArrayDeque<>();

  private final World world;
  private final Dice dice;
  private final Holder user;
  private final Client client;
  private final Owner owner;
  private final List<Order> paidWithId = new ArrayList<>();

  Orders(World world, Holder user) {
    this.world = world;
    this.user = user;
    dice = world.dice.split();
    client = user.client;
    owner = new Owner(world, client.secret);
  }

  boolean areDue() {
    return !unusual.isEmpty() || !mishaps.isEmpty();
  }

  private Order next(Bytes data) {
    long gwei = world.books.newAmount();
    Optional<String> id = Optional.of("order-" + gwei).filter(_ -> dice.chance(0.6));
    return new Order(user.address, gwei, data, id);
  }

  Order usual() {
    return next(world.workload.deposit(user.account));
  }

  void deposit() throws InterruptedException {
    Order order = unusual.isEmpty() ? usual() : next(unusual.remove());
    long deadline = world.time.nanoTime() + World.PATIENCE.toNanos();
    for (int attempts = 0; ; attempts++) {
      try {
        CompletableFuture<Long> job = client.start(order::pay);
        Optional<EthereumTransaction> sent =
            mishaps.isEmpty() || attempts > 0 ? Optional.empty() : client.awaitPayment();
        if (sent.isPresent()) {
          disturb(mishaps.element(), order, sent.get());
          mishaps.remove();
          deadline = world.time.nanoTime() + World.PATIENCE.toNanos();
        }
        world.books.onDeposited(order, client.finish(job));
        order.id().ifPresent(_ -> paidWithId.add(order));
        world.count("deposits");
        return;
      } catch (IOException e) {
        user.trouble = e.toString();
        world.requireProgress(
            world.time.nanoTime() < deadline, order + " to be paid: " + e.getMessage());
        world.sleep(5, 15);
      }
    }
  }

  /** Repeats an order that has succeeded, which must give the same result. */
  void repeat() throws InterruptedException {
    if (!paidWithId.isEmpty()) {
      Order order = dice.pick(paidWithId);
      if (dice.chance(0.5)) {
        client.restart();
      }
      try {
        world.books.onDeposited(order, client.run(order::pay));
        world.count("repeated orders");
      } catch (IOException e) {
        user.trouble = e.toString();
      }
    }
  }

  private void disturb(Event event, Order order, EthereumTransaction sent)
      throws InterruptedException {
    world.log("%s: %s, nonce %s of %s".formatted(event, order, sent.nonce(), user));
    world.time.sleep(Duration.ofMillis(dice.pick(List.of(50, 150, 150, 1_000))));
    boolean isKilled = event != Event.REORGANIZED_DEPOSIT && dice.chance(0.5);
    if (isKilled || event == Event.DEPOSIT_BY_HAND || event == Event.PRUNED_PROVIDER) {
      client.restart();
    }
    boolean hasEffect =
        switch (event) {
          case RESTARTED_CLIENT -> restartLater(isKilled);
          case REORGANIZED_DEPOSIT -> reorganize(order);
          case CANCELLED_DEPOSIT -> owner.cancel(sent);
          case REPLACED_DEPOSIT ->
              dice.chance(0.5) ? owner.speedUp(sent) : owner.replace(sent, usual());
          case DEPOSIT_BY_HAND -> owner.cancel(sent) && owner.payAfter(sent, order);
          case PRUNED_PROVIDER -> {
            boolean isCancelled = owner.cancel(sent);
            client.provider.fail(ModelProvider.Fault.ZERO_FOR_OLD_STATE, Duration.ofDays(1));
            world.sleep(100, 120);
            yield isCancelled;
          }
          default -> throw new AssertionError(event);
        };
    if (hasEffect) {
      world.count(event);
    }
  }

  private boolean restartLater(boolean isKilled) throws InterruptedException {
    world.sleep(0, 30);
    if (!isKilled) {
      client.restart();
    }
    return true;
  }

  /** Replaces the order's block, after which another deposit takes its index. */
  private boolean reorganize(Order order) throws InterruptedException {
    if (!world.within(Duration.ofMinutes(1), () -> world.books.isMined(order))) {
      return false;
    }
    world.sleep(0, 7);
    world.l1.reorganize(3, world.time.random(), dice.chance(0.5));
    return usual().payWithoutClient(world);
  }
}

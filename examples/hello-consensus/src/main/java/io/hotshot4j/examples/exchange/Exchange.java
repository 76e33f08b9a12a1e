package io.hotshot4j.examples.exchange;

import io.hotshot4j.l1.L1Message;
import io.hotshot4j.server.RollupProgram;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Events;
import io.hotshot4j.state.typed.Positive;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import java.nio.file.Path;
import java.util.Optional;

/** Trades gold for cash, in gwei. An open order reserves what it offers. */
public record Exchange(Account bank, int machineVersion)
    implements TypedMachine<Exchange.Call, String> {
  // snippet:tables
  static final Counters<Account> CASH = Counters.reservable("cash", Account.class);
  static final Counters<Account> GOLD = Counters.reservable("gold", Account.class);
  static final Table<OrderId, Order> ORDERS = Table.of("orders", OrderId.class, Order.class);

  record OrderId(Side side, int price, long rank) {}

  record Order(Account owner, long quantity) {}

  // end:tables
  record Trade(Account buyer, Account seller, long quantity, int price) {}

  enum Side {
    BUY,
    SELL
  }

  enum Asset {
    CASH,
    GOLD
  }

  sealed interface Call {
    long fee();
  }

  record Send(@Positive long fee, Asset asset, Account to, @Positive long amount) implements Call {}

  record Withdraw(@Positive long fee, Account to, @Positive long gwei) implements Call {}

  record Place(@Positive long fee, Side side, @Positive int quantity, @Positive int price)
      implements Call {}

  record Cancel(@Positive long fee, OrderId order) implements Call {}

  @Override
  public Class<Call> callType() {
    return Call.class;
  }

  @Override
  public Optional<Class<? extends String>> resultType(int version) {
    return Optional.of(String.class);
  }

  @Override
  public void genesis(Store state) {
    GOLD.add(state, bank, 1_000_000);
  }

  @Override
  public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
    CASH.add(state, Account.recipientOf(state, deposit), deposit.gwei());
  }

  @Override
  public Admission check(StateView state, Call call, Account caller) {
    int price = call instanceof Cancel(_, var id) && id.side == Side.BUY ? id.price : 0;
    long freed = price * orderToCancel(state, call, caller).map(Order::quantity).orElse(0L);
    boolean canPay = CASH.available(state, caller) + freed >= call.fee();
    return canPay ? Admission.accept(call.fee()) : Admission.refuse("too little cash for the fee");
  }

  @Override
  public Outcome<String> execute(Store state, Call call, Account caller, BlockInfo block) {
    var own = orderToCancel(state, call, caller); // Cancel first: a bid's cash can pay the fee.
    own.ifPresent(order -> release(state, ((Cancel) call).order, order, order.quantity));
    // snippet:fee
    CASH.take(state, caller, call.fee());
    state.add("fees", call.fee());
    state.keep(); // A call that fails from here on still pays.
    // end:fee
    return switch (call) {
      case Send(_, var asset, var to, var amount) -> {
        (asset == Asset.CASH ? CASH : GOLD).move(state, caller, to, amount);
        yield Outcome.done("sent");
      }
      case Withdraw(_, var to, var gwei) -> {
        CASH.take(state, caller, gwei);
        yield Outcome.done("withdrawal " + state.withdraw(to.bytes(), gwei));
      }
      case Cancel _ ->
          own.isPresent() ? Outcome.done("cancelled") : Outcome.never("not your open order");
      case Place place -> {
        if (state.machineVersion() >= 2 && place.price % 5 != 0) {
          yield Outcome.never("the price must be a multiple of 5");
        }
        boolean buys = place.side == Side.BUY;
        (buys ? CASH : GOLD).reserve(state, caller, place.quantity * (buys ? place.price : 1L));
        // Bids are scanned backward, so their ranks count down to put the oldest first.
        var id = new OrderId(place.side, place.price, state.add("placed", 1) * (buys ? -1 : 1));
        ORDERS.put(state, id, new Order(caller, place.quantity));
        yield Outcome.done(ORDERS.keys().encode(id).utf8());
      }
    };
  }

  /** Matches the best orders at the seller's price, up to 1,000 times in a block. */
  @Override
  public void endBlock(Store state, BlockInfo block) {
    for (int trades = 0; trades < 1_000; trades++) {
      var bid = ORDERS.scanBackward(state, Side.BUY).findFirst().orElse(null);
      var ask = ORDERS.scan(state, Side.SELL).findFirst().orElse(null);
      if (bid == null || ask == null || bid.getKey().price < ask.getKey().price) {
        return;
      }
      long units = Math.min(bid.getValue().quantity, ask.getValue().quantity);
      release(state, bid.getKey(), bid.getValue(), units);
      release(state, ask.getKey(), ask.getValue(), units);
      var trade = new Trade(bid.getValue().owner, ask.getValue().owner, units, ask.getKey().price);
      GOLD.move(state, trade.seller, trade.buyer, units);
      CASH.move(state, trade.buyer, trade.seller, units * trade.price);
      Events.emit(state, trade);
    }
  }

  /** Version 2 has a price step of 5, and starts with an empty book. */
  @Override
  public boolean migrate(Store state, BlockInfo block) {
    var orders = ORDERS.scan(state).limit(20).toList();
    orders.forEach(it -> release(state, it.getKey(), it.getValue(), it.getValue().quantity));
    return orders.isEmpty();
  }

  private static Optional<Order> orderToCancel(StateView state, Call call, Account caller) {
    var order = call instanceof Cancel(_, var id) ? ORDERS.get(state, id) : Optional.<Order>empty();
    return order.filter(it -> it.owner.equals(caller));
  }

  /** Reduces an order, and releases what that part has reserved. */
  private static void release(Store state, OrderId id, Order order, long quantity) {
    boolean buys = id.side == Side.BUY;
    (buys ? CASH : GOLD).release(state, order.owner, quantity * (buys ? id.price : 1));
    ORDERS.put(state, id, new Order(order.owner, order.quantity - quantity));
    if (quantity == order.quantity) {
      ORDERS.delete(state, id);
    }
  }

  public static void main(String[] args) {
    var bank = Account.parse("0x70997970c51812dc3a010c7d01b50e0d17dc79c8"); // A test key of anvil.
    var app = RollupProgram.of(new Exchange(bank, 1)).balances(CASH).page(Path.of("page"));
    app.expose(CASH, CASH.reserved(), GOLD, GOLD.reserved(), ORDERS).event(Trade.class).run(args);
  }
}

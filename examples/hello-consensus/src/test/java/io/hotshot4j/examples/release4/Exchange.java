package io.hotshot4j.examples.release4;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Trades gold for cash, in gwei. The account "book" holds what open orders offer. */
record Exchange(PublicKey bank, long playCash, int machineVersion) implements StateMachine<String> {
  // N has up to 9 digits, so that a quantity times a price fits a long. An AMOUNT has up to 18.
  private static final Pattern CALL =
      Pattern.compile(
          ("N (send (cash|gold) [0-9a-f]{64} AMOUNT|withdraw AMOUNT to 0x[0-9a-fA-F]{40}"
                  + "|(buy|sell) N at N|cancel (buy|sell)/[\\d/]{29})")
              .replace("AMOUNT", "[1-9]\\d{0,17}")
              .replace("N", "[1-9]\\d{0,8}"));

  /** With a bridge, playCash must be 0, or the bank could withdraw others' deposits. */
  @Override
  public void genesis(Store state) {
    state.putLong("cash/" + bank, playCash);
    state.putLong("gold/" + bank, 1_000_000);
  }

  /** Credits a deposit to the key in its data. If this throws, the library refunds the deposit. */
  @Override
  public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
    var wallet = new PublicKey(deposit.data());
    if (!Ed25519.verifier().isValidKey(wallet)) {
      throw new IllegalArgumentException("expected the key of a wallet");
    }
    state.add("cash/" + wallet, deposit.gwei());
    state.emit("deposit", Bytes.ofUtf8(deposit.gwei() + " for " + wallet));
  }

  @Override
  public Admission check(StateView state, Transaction call, PublicKey client) {
    if (!CALL.matcher(call.utf8()).matches()) {
      return Admission.refuse("expected a fee, and then send, withdraw, buy, sell or cancel");
    }
    long fee = Long.parseLong(call.utf8().split(" ")[0]);
    boolean canPay = state.getLong("cash/" + client) >= fee;
    return canPay ? Admission.accept(fee) : Admission.refuse("too little cash for the fee");
  }

  @Override
  public Outcome<String> execute(Store state, Transaction call, BlockInfo block) {
    // snippet:fee
    Admission admission = check(state, call, block.client());
    if (!admission.isAccepted()) {
      return Outcome.never(admission.reason());
    }
    String wallet = block.client().toString();
    move(state, "cash", wallet, "fees", admission.priority());
    state.keep();
    // end:fee
    String[] words = call.utf8().split(" ");
    if (words[1].equals("send")) {
      move(state, words[2], wallet, words[3], Long.parseLong(words[4]));
      return Outcome.done("sent");
    }
    if (words[1].equals("withdraw")) {
      long gwei = Long.parseLong(words[2]);
      move(state, "cash", wallet, "withdrawn", gwei);
      return Outcome.done("withdrawal " + state.withdraw(Bytes.ofHex(words[4]), gwei));
    }
    if (words[1].equals("cancel")) {
      var own =
          state.scan(words[2]).findFirst().map(Order::of).filter(it -> it.owner.equals(wallet));
      own.ifPresent(order -> order.cancel(state));
      return own.isPresent() ? Outcome.done("cancelled") : Outcome.never("not your open order");
    }
    long price = Long.parseLong(words[4]);
    if (state.machineVersion() >= 2 && price % 5 != 0) {
      return Outcome.never("the price must be a multiple of 5");
    }
    // Bids are scanned backward, so theirs count down to put the oldest first.
    long number = state.add("orders", 1);
    long rank = words[1].equals("buy") ? Long.MAX_VALUE - number : number;
    String key = String.format(Locale.ROOT, "%s/%09d/%019d", words[1], price, rank);
    Order order = new Order(key, price, wallet, Long.parseLong(words[2]));
    order.moveOffer(state, wallet, "book");
    order.reduce(state, 0);
    return Outcome.done(key);
  }

  /** Matches the best orders at the seller's price, up to 1,000 times in a block. */
  @Override
  public void endBlock(Store state, BlockInfo block) {
    for (int trades = 0; trades < 1_000; trades++) {
      Order bid = state.scanBackward("buy/").findFirst().map(Order::of).orElse(null);
      Order ask = state.scan("sell/").findFirst().map(Order::of).orElse(null);
      if (bid == null || ask == null || bid.price < ask.price) {
        return;
      }
      long quantity = Math.min(bid.quantity, ask.quantity);
      state.emit("trade", Bytes.ofUtf8(quantity + " at " + ask.price));
      move(state, "gold", "book", bid.owner, quantity);
      move(state, "cash", "book", ask.owner, quantity * ask.price);
      move(state, "cash", "book", bid.owner, quantity * (bid.price - ask.price));
      bid.reduce(state, quantity);
      ask.reduce(state, quantity);
    }
  }

  /** Version 2 has a price step of 5, and starts with an empty book. */
  @Override
  public boolean migrate(Store state, BlockInfo block) {
    var orders = Stream.concat(state.scan("buy/"), state.scan("sell/")).limit(20).toList();
    orders.forEach(entry -> Order.of(entry).cancel(state));
    return orders.isEmpty();
  }

  private static void move(Store state, String asset, String from, String to, long amount) {
    if (state.add(asset + "/" + from, -amount) < 0) {
      throw new IllegalArgumentException("too little " + asset);
    }
    state.add(asset + "/" + to, amount);
    state.emit("move", Bytes.ofUtf8(asset + " " + from + " " + to + " " + amount));
  }

  private record Order(String key, long price, String owner, long quantity) {
    static Order of(Map.Entry<Bytes, Bytes> entry) {
      String[] words = entry.getValue().utf8().split(" ");
      return new Order(
          entry.getKey().utf8(), Long.parseLong(words[0]), words[1], Long.parseLong(words[2]));
    }

    void reduce(Store state, long filled) {
      state.put(key, Bytes.ofUtf8(price + " " + owner + " " + (quantity - filled)));
      if (filled == quantity) {
        state.delete(key);
      }
    }

    void moveOffer(Store state, String from, String to) {
      boolean buys = key.startsWith("buy");
      move(state, buys ? "cash" : "gold", from, to, buys ? quantity * price : quantity);
    }

    void cancel(Store state) {
      moveOffer(state, "book", owner);
      state.delete(key);
    }
  }
}

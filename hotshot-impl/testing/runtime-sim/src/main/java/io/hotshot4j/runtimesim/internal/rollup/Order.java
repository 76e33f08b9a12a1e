package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** A deposit that is meant to be made once. No other order has its amount. */
record Order(EthereumAddress sender, long gwei, Bytes data, Optional<String> id) {
  /** Makes or resumes it, and returns the index of its message. */
  long pay(L1Wallet wallet) throws IOException, InterruptedException {
    return id.isPresent() ? wallet.deposit(gwei, data, id.get()) : wallet.deposit(gwei, data);
  }

  /** Sends it for the next block, unless it would revert. */
  boolean payWithoutClient(World world) {
    return world.l1.transact(sender, world.bridge, call(), wei());
  }

  /** Returns the call that makes it without a client. */
  Bytes call() {
    return StateBridgeContract.deposit(data);
  }

  BigInteger wei() {
    return BigInteger.valueOf(gwei).multiply(World.GWEI);
  }

  boolean is(L1Message message) {
    return message.sender().equals(sender.bytes()) && message.gwei() == gwei;
  }

  @Override
  public String toString() {
    return "the order of %s gwei (%s)".formatted(gwei, id.orElse("without an id"));
  }
}

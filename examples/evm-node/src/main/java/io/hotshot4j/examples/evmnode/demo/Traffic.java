package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;

/** Sends one transaction at a time, follows it until it is final, and knows the state to expect. */
public final class Traffic {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Chain chain;
  private final Wallet wallet;
  private final String recipient = "0x" + EthereumJs.random(EthereumAddress.LENGTH).toHex();
  private String counter = "";
  private long lastBlock;
  private int calls;
  private int transfers;

  /** Creates the traffic of a wallet. */
  public Traffic(Chain chain, Wallet wallet) {
    this.chain = chain;
    this.wallet = wallet;
  }

  /**
   * How a transaction became final.
   *
   * @param millis the time from {@code eth_sendRawTransaction} until a poll saw it finalized
   */
  public record Trace(
      String what, String hash, Member via, long block, long millis, JsonNode receipt) {}

  /** Deploys a new counter, which the following calls use. */
  public Trace deploy(Wallet.Library library, Member via) {
    Trace trace = send(library, via, "deploy", "", "deploys a counter");
    counter = trace.receipt().path("contractAddress").asString("");
    calls = 0;
    return trace;
  }

  /** Increments the counter. */
  public Trace increment(Wallet.Library library, Member via) {
    calls++;
    return send(library, via, "increment", counter, "calls increment()");
  }

  /** Transfers 1 wei. */
  public Trace transfer(Wallet.Library library, Member via) {
    transfers++;
    return send(library, via, "transfer", recipient, "transfers 1 wei");
  }

  /** Checks on every client that each transaction took effect once. */
  public void verify() {
    chain.awaitEverywhere(lastBlock);
    for (Member member : chain.members()) {
      long balance = Long.decode(member.call("eth_getBalance", recipient, "finalized"));
      for (Wallet.Library library : Wallet.Library.values()) {
        long count = wallet.ask(library, member, "count", counter).result().asLong(0);
        if (count != calls || balance != transfers) {
          throw new DemoException(
              "client %s shows %s calls and %s transfers instead of %s and %s"
                  .formatted(member.number(), count, balance, calls, transfers));
        }
      }
    }
    chain.say(
        "on all %s clients, count() is %s and the recipient has %s wei"
            .formatted(chain.members().size(), calls, transfers));
  }

  String counter() {
    return counter;
  }

  private Trace send(Wallet.Library library, Member via, String action, String to, String what) {
    // The library reads the nonce from this client.
    chain.awaitFinalized(via, lastBlock);
    long before = via.finalized();
    Wallet.Answer sent = wallet.ask(library, via, action, to);
    String hash = sent.result().asString("");
    ClientBlock block = awaitFinal(via, hash, before + 1);
    long millis = System.currentTimeMillis() - sent.sentMillis();
    JsonNode receipt = wallet.ask(library, via, "receipt", hash).result();
    if (!receipt.path("succeeded").asBoolean(false)
        || !receipt.path("blockHash").asString("").equals(block.hash())) {
      throw new DemoException(
          "transaction %s should have succeeded in block %s, but its receipt is %s"
              .formatted(hash, block.hash(), receipt));
    }
    lastBlock = block.number();
    return new Trace(library + " " + what, hash, via, lastBlock, millis, receipt);
  }

  private ClientBlock awaitFinal(Member via, String hash, long from) {
    long end = System.nanoTime() + LIMIT.toNanos();
    long next = from;
    while (System.nanoTime() - end < 0) {
      for (long finalized = via.finalized(); next <= finalized; next++) {
        ClientBlock block = via.block(next);
        if (block.transactions().contains(hash)) {
          return block;
        }
        chain.requireAlive();
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    chain.requireAlive();
    throw new DemoException(
        "transaction %s was not finalized on client %s within %s seconds"
            .formatted(hash, via.number(), LIMIT.toSeconds()));
  }
}

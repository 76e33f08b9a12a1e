package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Uses a client's account from a wallet app. Each method waits until L1 has finalized the nonce,
 * and returns whether the owner's transaction has taken it and succeeded.
 */
final class Owner {
  private final World world;
  private final EthereumKey key;
  private final Rpc provider;

  Owner(World world, String secret) {
    this.world = world;
    key = EthereumKey.of(Bytes.ofHex(secret));
    provider = world.l1.provider("owner", 0);
  }

  boolean cancel(EthereumTransaction sent) throws InterruptedException {
    return send(sent, sent.nonce(), key.address(), BigInteger.ZERO, Bytes.EMPTY);
  }

  boolean speedUp(EthereumTransaction sent) throws InterruptedException {
    return send(sent, sent.nonce(), world.bridge, sent.value(), sent.data());
  }

  boolean replace(EthereumTransaction sent, Order other) throws InterruptedException {
    return send(sent, sent.nonce(), world.bridge, other.wei(), other.call());
  }

  /** Pays a cancelled order with the next nonce, by the client's call or by a plain deposit. */
  boolean payAfter(EthereumTransaction cancelled, Order order) throws InterruptedException {
    Bytes call = world.dice.pick(List.of(cancelled.data(), order.call()));
    return send(cancelled, cancelled.nonce() + 1, world.bridge, order.wei(), call);
  }

  private boolean send(
      EthereumTransaction model, long nonce, EthereumAddress to, BigInteger wei, Bytes data)
      throws InterruptedException {
    SignedTransaction own =
        new EthereumTransaction(
                model.type(),
                model.chainId(),
                nonce,
                model.maxPriorityFee().shiftLeft(1),
                model.maxFee().shiftLeft(1),
                model.gasLimit(),
                Optional.of(to),
                wei,
                data,
                List.of())
            .sign(key);
    try {
      long deadline = world.time.nanoTime() + World.PATIENCE.toNanos();
      while (count("finalized") <= nonce) {
        world.requireProgress(world.time.nanoTime() < deadline, "an owner's transaction");
        // A reorganization may have dropped it, or an earlier one.
        for (long gap = count("pending"); gap < nonce; gap++) {
          send(model, gap, key.address(), BigInteger.ZERO, Bytes.EMPTY);
        }
        offer(own);
        world.sleep(4, 4);
      }
      Json receipt = provider.call("eth_getTransactionReceipt", own.hash().toString());
      return !receipt.isNull() && receipt.field("status").counter() == 1;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void offer(SignedTransaction own) throws IOException {
    try {
      provider.call("eth_sendRawTransaction", "0x" + own.encoded().toHex());
    } catch (RpcErrorException _) {
      // The pool has it, or the nonce is used.
    }
  }

  private long count(String block) throws IOException {
    return provider.call("eth_getTransactionCount", key.address().toString(), block).counter();
  }
}

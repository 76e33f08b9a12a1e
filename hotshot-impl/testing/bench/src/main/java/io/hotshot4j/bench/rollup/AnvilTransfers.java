package io.hotshot4j.bench.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.bench.load.Child;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.program.internal.loopback.LoopbackClient;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The reference for a wallet's call: signed ether transfers on anvil, which is one node in memory
 * without consensus. Each transfer has its own HTTP request, and each block has 1,000.
 */
public final class AnvilTransfers {
  private static final int WALLETS = 1_000;
  private static final int BLOCKS = 4;
  private static final BigInteger FEE = BigInteger.valueOf(50_000_000_000L);

  private final JsonRpc node;
  private final int accounts;
  private final Random random = new Random(1);
  private final List<EthereumKey> wallets =
      IntStream.range(0, WALLETS).mapToObj(Users::key).toList();

  private AnvilTransfers(int port, int accounts) {
    this.node = new JsonRpc(URI.create("http://127.0.0.1:" + port), Duration.ofMinutes(1));
    this.accounts = accounts;
  }

  /** Starts anvil, and returns its CPU time per transfer in microseconds. */
  public static double cpuMicros(RollupSettings settings) throws IOException, InterruptedException {
    int port = FreePorts.next();
    Child anvil =
        Child.startWithoutAnswers(
            "anvil",
            List.of(
                settings.anvil, "--host=127.0.0.1", "--port=" + port, "--no-mining", "--silent"));
    try (LoopbackClient provider = new LoopbackClient(port)) {
      provider.awaitListening();
      return new AnvilTransfers(port, settings.accounts).measure(anvil);
    } catch (JsonException e) {
      throw new IOException("anvil: " + e.getMessage(), e);
    } finally {
      anvil.end();
      anvil.close();
    }
  }

  private double measure(Child anvil) throws JsonException, IOException {
    for (EthereumKey wallet : wallets) {
      node.call("anvil_setBalance", wallet.address().toString(), Json.quantity(Long.MAX_VALUE));
    }
    mineBlock(0);
    double before = anvil.cpuSeconds();
    for (int nonce = 1; nonce <= BLOCKS; nonce++) {
      mineBlock(nonce);
    }
    return 1e6 * (anvil.cpuSeconds() - before) / BLOCKS / WALLETS;
  }

  /** Lets each wallet pay a random account. */
  private void mineBlock(int nonce) throws JsonException, IOException {
    for (EthereumKey wallet : wallets) {
      var transfer =
          new EthereumTransaction(
              EthereumTransaction.Type.DYNAMIC_FEE,
              RollupNetwork.ANVIL_CHAIN_ID,
              nonce,
              BigInteger.ONE,
              FEE,
              21_000,
              Optional.of(new EthereumAddress(Users.keylessAddress(random.nextInt(accounts)))),
              BigInteger.ONE,
              Bytes.EMPTY,
              List.of());
      node.call("eth_sendRawTransaction", "0x" + transfer.sign(wallet).encoded().toHex());
    }
    node.call("evm_mine");
    long mined = node.call("eth_getBlockTransactionCountByNumber", "latest").counter();
    if (mined != WALLETS) {
      throw new IOException("anvil has mined %s of %s transfers".formatted(mined, WALLETS));
    }
  }
}

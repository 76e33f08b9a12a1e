package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Values;
import io.hotshot4j.examples.l2adaptor.writer.BridgeContract;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Moves ether from L1 to the EVM chain. */
@Command(
    name = "evm-node deposit",
    description =
        "Locks ether in the bridge on L1, and waits until the EVM chain has minted it. Once it is"
            + " on L1, the deposit arrives also if this command is stopped.")
public final class DepositProgram extends BridgeCommand {
  @Parameters(
      paramLabel = "AMOUNT|HASH",
      converter = AmountOrHash.Converter.class,
      description =
          "An amount in whole gwei, such as 1.5 (ether) or 20gwei. Or the hash of an earlier"
              + " deposit's L1 transaction, to wait for it without sending anything.")
  private AmountOrHash what = new AmountOrHash(BigInteger.ZERO, Optional.empty());

  @Option(
      names = "--to",
      paramLabel = "ADDRESS",
      converter = Values.Address.class,
      description = "The recipient on the EVM chain. [default: the account that pays]")
  private @Nullable EthereumAddress to;

  @Override
  protected void run() throws IOException, InterruptedException {
    Progress progress = progress();
    if (what.hash().isPresent()) {
      if (to != null) {
        throw new ParameterException(program(), "an earlier deposit has its recipient; omit --to");
      }
      follow(link(), what.hash().get(), progress);
      return;
    }
    BigInteger[] gwei = what.wei().divideAndRemainder(Ether.GWEI);
    if (gwei[1].signum() > 0 || gwei[0].bitLength() >= Long.SIZE) {
      throw new ParameterException(
          program(), "a deposit must be a whole number of gwei, from 1 to 2^63 - 1");
    }
    EthereumKey payer = key();
    EthereumAddress recipient = Objects.requireNonNullElse(to, payer.address());
    Link link = link();
    link.awaitOpen(progress, "latest");
    tell(
        "Depositing %s from %s for %s."
            .formatted(Ether.format(what.wei()), payer.address(), recipient));
    Json receipt = link.transact(payer, BridgeContract.deposit(recipient), what.wei());
    Hash hash = receipt.field("transactionHash").hash();
    say("deposit " + hash);
    follow(link, hash, progress);
  }

  private void follow(Link link, Hash hash, Progress progress) throws InterruptedException {
    String next = "To go on waiting, run: evm-node deposit " + hash;
    long index = progress.await("L1 finality", next, () -> finalIndex(link, hash));
    progress.await(
        "delivery",
        next,
        () -> {
          L1Position position = link.position();
          if (position.next() <= index) {
            throw new IOException(
                "the deposit is message %d, and the chain expects message %d"
                    .formatted(index, position.next()));
          }
          return position;
        });
    say("delivered as message " + index);
  }

  /** Returns the message's index, which a reorganization can change until its block is final. */
  private static long finalIndex(Link link, Hash hash) throws IOException {
    // Read first, so that a receipt at or below it is final.
    Json finalized = link.l1().call("eth_getBlockByNumber", "finalized", false);
    Json receipt = link.l1().call("eth_getTransactionReceipt", hash.toString());
    if (receipt.isNull() || receipt.field("blockNumber").isNull()) {
      throw new IOException(
          link.l1().call("eth_getTransactionByHash", hash.toString()).isNull()
              ? "the provider does not know the transaction. Check the hash; if a reorganization"
                  + " has removed it, the ether is still in the payer's account"
              : "the transaction is pending");
    }
    long index;
    try {
      index = link.bridge().indexIn(receipt);
    } catch (IOException e) {
      throw new ProgramException(
          "the transaction has deposited nothing into this bridge; check the hash and --bridge", e);
    }
    long block = receipt.field("blockNumber").counter();
    long reached = finalized.isNull() ? 0 : finalized.field("number").counter();
    if (reached < block) {
      throw new IOException(
          "the deposit is in block %d, and L1 has finalized block %d".formatted(block, reached));
    }
    return index;
  }
}

package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Progress;
import io.hotshot4j.settlement.L1Contracts;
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
      converter = Converters.Account.class,
      description = "The recipient on the EVM chain. [default: the account that pays]")
  private @Nullable EthereumAddress to;

  @Option(
      names = "--to-contract",
      description =
          "Deposit although --to is a contract on L1. The coins are lost unless the EVM chain has"
              + " your contract at the same address.")
  private boolean isToContract;

  @Override
  protected void run() throws IOException, InterruptedException {
    if (what.hash().isPresent() && to != null) {
      throw new ParameterException(program(), "an earlier deposit has its recipient; omit --to");
    }
    BigInteger[] gwei = what.wei().divideAndRemainder(Ether.GWEI);
    if (gwei[1].signum() > 0 || gwei[0].bitLength() >= Long.SIZE) {
      throw new ParameterException(
          program(), "a deposit must be a whole number of gwei, from 1 to 2^63 - 1");
    }
    Progress progress = progress();
    L1Contracts contracts = connect(what.hash().isEmpty()).checkNodes(nodeUrls());
    requireBridge(contracts);
    Hash hash = what.hash().isPresent() ? adopt(what.hash().get()) : send(contracts, progress);
    follow(contracts, hash, progress);
  }

  private Hash send(L1Contracts contracts, Progress progress)
      throws IOException, InterruptedException {
    String payer = contracts.payer();
    String recipient = Objects.toString(to, payer);
    if (isToContract) {
      contracts.allowContractRecipient(recipient);
    }
    progress.await("the bridge to open", NOT_SENT, () -> requireOpen(contracts, false));
    Optional<String> closed = contracts.whyClosed(bridge());
    String id = paymentId();
    if (closed.isPresent() && !mayResume(id)) {
      throw new IOException(closed.get() + ". This run has sent nothing");
    }
    tell("Depositing %s from %s for %s.".formatted(Ether.format(what.wei()), payer, recipient));
    Hash hash =
        id.isEmpty()
            ? contracts.deposit(bridge(), recipient, what.wei())
            : contracts.deposit(bridge(), recipient, what.wei(), id);
    say("deposit " + hash);
    return hash;
  }

  private boolean mayResume(String id) throws IOException, InterruptedException {
    EthereumAddress bridge = EthereumAddress.parse(bridge());
    return wallet(provider(), this::tell).pay(id, payment -> payment.mayResume(bridge, what.wei()));
  }

  private void follow(L1Contracts contracts, Hash hash, Progress progress)
      throws InterruptedException {
    String next = "To go on waiting, run: evm-node deposit " + hash;
    long index =
        progress.await(
            "L1 finality", next, () -> contracts.positionAfter(bridge(), hash, true).next() - 1);
    progress.await(
        "delivery",
        next,
        () -> {
          L1Position position = requireOpen(contracts, false);
          if (position.next() <= index) {
            throw new IOException(
                "the deposit is message %d, and the chain expects message %d"
                    .formatted(index, position.next()));
          }
          return position;
        });
    say("delivered as message " + index);
  }
}

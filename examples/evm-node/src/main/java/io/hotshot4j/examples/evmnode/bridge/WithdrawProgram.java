package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.EtherRecipients;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.evmnode.settlement.NodeApi;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Progress;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves coins from the EVM chain to L1. */
@Command(
    name = "evm-node withdraw",
    description =
        "Transfers coins to the bridge's exit address, waits until that block is settled, and has"
            + " the bridge pay the same account on L1. The account pays a fee on both chains.")
public final class WithdrawProgram extends BridgeCommand {
  private static final Pattern HASH = Pattern.compile("0x\\p{XDigit}{64}");

  @Parameters(
      paramLabel = "AMOUNT|HASH",
      converter = AmountOrHash.Converter.class,
      description =
          "An amount, such as 1.5 (ether) or 20gwei. Or the hash of an earlier transfer to the exit"
              + " address, to claim it for its signer; any account can do that.")
  private AmountOrHash what = new AmountOrHash(BigInteger.ZERO, Optional.empty());

  @Option(
      names = "--eth-url",
      required = true,
      paramLabel = "URL",
      converter = Converters.Http.class,
      description = "JSON-RPC URL of one of the chain's execution clients. Required.")
  private URI ethUrl = URI.create("");

  @Option(
      names = "--block",
      paramLabel = "NUMBER",
      converter = Converters.Height.class,
      description =
          "With HASH and --index: the transfer's execution block, for a transfer that the client no"
              + " longer finds by its hash.")
  private @Nullable Long block;

  @Option(
      names = "--index",
      paramLabel = "NUMBER",
      converter = Converters.Height.class,
      description = "The transfer's index in --block, from 0.")
  private @Nullable Long index;

  private final Set<Claim.Place> reported = new HashSet<>();
  private String lastTransfer = "";

  /** Prints a hash before it is sent, because the claim needs it whenever this command ends. */
  private void onNotice(String line) {
    HASH.matcher(line)
        .results()
        .findFirst()
        .filter(_ -> line.startsWith("sending "))
        .ifPresentOrElse(hash -> sayTransfer(hash.group()), () -> tell(line));
  }

  /** Higher fees change the hash. Once the transfer is mined, the last line has the right one. */
  private void sayTransfer(String hash) {
    if (!hash.equals(lastTransfer)) {
      say("transfer " + hash);
    }
    lastTransfer = hash;
  }

  private void report(Hash hash, Claim.Place at) {
    if (reported.add(at)) {
      tell("Keep this for a late claim: " + command(hash, Optional.of(at)));
    }
  }

  private Optional<Claim.Place> place() {
    if (block == null && index == null) {
      return Optional.empty();
    }
    if (block == null || index == null || what.hash().isEmpty()) {
      throw new ProgramException("--block and --index need each other and a hash");
    }
    return Optional.of(new Claim.Place(block, index));
  }

  private static String command(Hash hash, Optional<Claim.Place> place) {
    return "evm-node withdraw "
        + hash
        + place.map(at -> " --block " + at.number() + " --index " + at.index()).orElse("");
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    Optional<Claim.Place> place = place();
    L1Contracts contracts = connect(true);
    L1Client client = open(List.of(ethUrl));
    Progress progress = progress();
    EthereumAddress exit = requireBridge(contracts);
    Hash hash =
        what.hash().isPresent()
            ? adopt(what.hash().get())
            : send(contracts, client, exit, progress);
    Claim claim = new Claim(provider(), contracts, bridge(), exit, nodes(), client, hash);
    if (what.hash().isPresent() && place.isEmpty() && !contracts.isPaid(bridge(), hash)) {
      claim.requireKnown();
    }
    String next = "To claim the transfer, run: " + command(hash, place);
    Optional<Bytes> call =
        progress.await("settlement", next, () -> claim.call(place, at -> report(hash, at)));
    if (call.isEmpty()) {
      say("already paid");
      return;
    }
    try {
      say("paid in L1 transaction " + contracts.withdraw(bridge(), call.get()));
    } catch (IOException e) {
      throw new IOException(FailureText.describe(e) + ". " + next, e);
    }
  }

  /** Sends the transfer, unless something shows that the bridge would not pay it. */
  private Hash send(L1Contracts contracts, L1Client client, EthereumAddress exit, Progress progress)
      throws IOException, InterruptedException {
    // If a reorganization removed the confirmation, the next could name a block above the transfer.
    progress.await("the bridge to open", NOT_SENT, () -> requireOpen(contracts, true));
    NodeApi.Tip tip = nodes().ask(NodeApi::tip);
    progress.await("the client", NOT_SENT, () -> Checks.require(client, tip));
    Checks.requireNoCode(client, exit);
    Sender wallet = wallet(client, this::onNotice);
    String id = paymentId();
    String from = wallet.address().toString();
    // An earlier transfer may have lowered both balances.
    if (!wallet.pay(id, payment -> payment.mayResume(exit, what.wei()))) {
      requirePayable(client, wallet.address());
      requireFunds(client, from);
    }
    if (provider().balance(from).signum() == 0) {
      tell("warning: %s has no ether on L1, so another account must claim".formatted(from));
    }
    tell(
        "Withdrawing %s from %s through the exit address %s."
            .formatted(Ether.format(what.wei()), from, exit));
    try {
      Hash hash =
          wallet.pay(
              id,
              payment ->
                  payment.send(exit, Bytes.EMPTY, what.wei()).field("transactionHash").hash());
      sayTransfer(hash.toString());
      return hash;
    } catch (IOException e) {
      throw new IOException(
          "on the EVM chain: %s. To claim a transfer that was sent, run: evm-node withdraw HASH"
              .formatted(FailureText.describe(e)),
          e);
    }
  }

  /**
   * Throws unless the bridge could pay this account's transfer. An account that delegates to code
   * (EIP-7702) is safe, because this command signs an ordinary transaction with its key.
   */
  private void requirePayable(L1Client client, EthereumAddress from) throws IOException {
    if (EtherRecipients.isContract(client, from)) {
      throw new IOException(
          ("%s is a contract on the EVM chain, and the bridge cannot prove a contract's transfer."
                  + " Move the coins to an ordinary account, and withdraw from that; this run has sent nothing")
              .formatted(from));
    }
    if (EtherRecipients.refusesEther(provider(), EthereumAddress.parse(bridge()), from)) {
      throw new IOException(
          ("the code of %s on L1 refuses ether, so the bridge could not pay it. Remove its"
                  + " delegation there, or withdraw from another account; this run has sent nothing")
              .formatted(from));
    }
  }

  private void requireFunds(L1Client client, String from) throws IOException {
    BigInteger locked = provider().balance(bridge());
    if (locked.compareTo(what.wei()) < 0) {
      throw new IOException(
          "the bridge has only %s; this run has sent nothing".formatted(Ether.format(locked)));
    }
    BigInteger coins = client.balance(from);
    if (coins.compareTo(what.wei()) <= 0) {
      throw new IOException(
          "%s has %s on the EVM chain, but needs %s and the fee; choose a lower amount"
              .formatted(from, Ether.format(coins), Ether.format(what.wei())));
    }
  }
}

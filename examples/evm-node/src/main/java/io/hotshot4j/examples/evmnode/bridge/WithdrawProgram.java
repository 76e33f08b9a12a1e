package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.L1Arguments;
import io.hotshot4j.examples.common.cli.Values;
import io.hotshot4j.examples.evmnode.settlement.NodeApi;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.ethereum.SignedTransaction;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.Problems;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves coins from the EVM chain to L1. */
@Command(
    name = "evm-node withdraw",
    description =
        "Transfers coins to the bridge's exit address, waits until that block is settled, and has"
            + " the bridge pay the same account on L1. The account pays a fee on both chains.")
public final class WithdrawProgram extends BridgeCommand {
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
      converter = Values.Http.class,
      description = "JSON-RPC URL of one of the chain's execution clients. Required.")
  private URI ethUrl = URI.create("");

  @Option(
      names = "--block",
      paramLabel = "NUMBER",
      converter = Count.class,
      description =
          "With HASH and --index: the transfer's execution block, for a transfer that the client no"
              + " longer finds by its hash.")
  private @Nullable Long block;

  @Option(
      names = "--index",
      paramLabel = "NUMBER",
      converter = Count.class,
      description = "The transfer's index in --block, from 0.")
  private @Nullable Long index;

  private static final class Count implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      return Converters.number(value, 0, Long.MAX_VALUE - 1);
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
    EthereumKey key = key();
    Progress progress = progress();
    Link link = link();
    JsonRpc client = new JsonRpc(ethUrl, L1Arguments.TIMEOUT);
    Hash hash = what.hash().isPresent() ? what.hash().get() : send(link, client, key, progress);
    Claim claim =
        new Claim(
            link,
            client,
            hash,
            at -> tell("Keep this for a late claim: " + command(hash, Optional.of(at))));
    if (what.hash().isPresent() && place.isEmpty() && !link.bridge().isPaid(hash)) {
      claim.requireKnown();
    }
    String next = "To claim the transfer, run: " + command(hash, place);
    Optional<Bytes> call = progress.await("settlement", next, () -> claim.call(place));
    if (call.isEmpty()) {
      say("already paid");
      return;
    }
    try {
      Json receipt = link.transact(key, call.get(), BigInteger.ZERO);
      say("paid in L1 transaction " + receipt.field("transactionHash").hash());
    } catch (IOException e) {
      throw new IOException(Problems.text(e) + ". " + next, e);
    }
  }

  /** Sends the transfer, unless something shows that the bridge would not pay it. */
  private Hash send(Link link, JsonRpc client, EthereumKey key, Progress progress)
      throws IOException, InterruptedException {
    // If a reorganization removed the confirmation, the next could name a block above the transfer.
    link.awaitOpen(progress, "finalized");
    NodeApi.Tip tip = link.nodes().ask(NodeApi::tip);
    progress.await("the client", "Nothing has been sent", () -> Checks.require(client, tip));
    Checks.requireNoCode(client, link.exit());
    BigInteger locked = Checks.balance(link.l1(), link.bridge().address());
    if (locked.compareTo(what.wei()) < 0) {
      throw new IOException(
          "the bridge has only %s; nothing has been sent".formatted(Ether.format(locked)));
    }
    SignedTransaction transfer = Transfers.prepare(client, key, link.exit(), what.wei());
    if (Checks.balance(link.l1(), key.address()).signum() == 0) {
      tell(
          "warning: %s has no ether on L1, so another account must claim".formatted(key.address()));
    }
    tell(
        "Withdrawing %s from %s through the exit address %s."
            .formatted(Ether.format(what.wei()), key.address(), link.exit()));
    // Printed first, because the claim needs it whenever this command ends.
    say("transfer " + transfer.hash());
    try {
      Transfers.send(client, transfer);
    } catch (IOException e) {
      throw new IOException(
          "%s. Before you send again, check with: evm-node withdraw %s"
              .formatted(Problems.text(e), transfer.hash()),
          e);
    }
    return transfer.hash();
  }
}

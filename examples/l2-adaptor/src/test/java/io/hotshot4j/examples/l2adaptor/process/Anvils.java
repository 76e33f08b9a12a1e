package io.hotshot4j.examples.l2adaptor.process;

import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Program;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** Anvil in its roles in these tests, and the contracts on it. */
final class Anvils {
  private Anvils() {}

  /** L1, with a block for each transaction, and one each second. */
  static Anvil chain() throws IOException, InterruptedException {
    return with("--block-time", "1", "--mixed-mining");
  }

  /** A rollup node to be fed. */
  static Anvil rollup(long chainId, String... more) throws IOException, InterruptedException {
    Stream<String> usual =
        Stream.of("--no-mining", "--timestamp=1600000000", "--chain-id=" + chainId);
    return with(Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  /** Pays from the first test account. */
  static L1Contracts contracts(Anvil l1) {
    L1Client client = new L1Client(List.of(l1.rpc()), Scheduler.SYSTEM);
    return L1Contracts.connect(client, Anvil.MNEMONIC, _ -> {});
  }

  static EthereumAddress deployLightClient(Anvil l1, Genesis genesis, List<URI> members)
      throws IOException, InterruptedException {
    return EthereumAddress.parse(contracts(l1).deployLightClient(Membership.of(genesis), members));
  }

  static EthereumAddress deployRollup(Anvil l1, Genesis genesis, EthereumAddress lightClient)
      throws IOException, InterruptedException {
    return EthereumAddress.parse(
        RollupContract.deploy(
            contracts(l1), genesis.hash(), Wallet.CHAIN, 1, lightClient.toString()));
  }

  static Anvil with(String... options) throws IOException, InterruptedException {
    return new Anvil(Tools.anvil(Program.tools()), options);
  }
}

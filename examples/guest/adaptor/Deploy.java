import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.settlement.L1Contracts;

/** Deploys the contracts for Embed. Arguments: genesis hash, node's URL, L1's URL. */
void main(String[] args) throws Exception {
  Hash genesis = Hash.parse(args[0]);
  List<URI> nodes = List.of(URI.create(args[1]));
  List<URI> providers = List.of(URI.create(args[2]));
  // snippet:deploy
  try (var hotshot = HotShotClient.connect(genesis, nodes);
      var l1 = L1Contracts.connect(providers, System.getenv("PAYER"), System.err::println)) {
    String lightClient = l1.deployLightClient(hotshot.epochs().latest(), nodes);
    long firstHeight = hotshot.height() + 1;
    IO.println(RollupContract.deploy(l1, genesis, 901, firstHeight, lightClient));
  }
  // end:deploy
}

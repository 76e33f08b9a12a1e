package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.engine.FeeRecipients;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.examples.sequencer.cli.DerivedProgram;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code genesis} and {@code fee-key}, and starts with files that do not match. */
class SetupTest {
  @AutoClose private final LocalChain chain;
  private final Node first;
  private final Node second;

  SetupTest(@TempDir Path directory) throws Exception {
    chain = new LocalChain(directory, 2);
    first = chain.node(0);
    second = chain.node(1);
  }

  private Command genesis(Path... entries) {
    List<String> arguments = new ArrayList<>(List.of("genesis", LocalChain.L1));
    arguments.addAll(first.clientOptions());
    Stream.of(entries).forEach(entry -> arguments.add(entry.toString()));
    return Command.run(Map.of(), arguments);
  }

  private Path write(String text) throws IOException {
    return Files.writeString(chain.file("edited.json"), text);
  }

  @Test
  void aNewChainHasTheNewestVersionAndFeeAddresses() {
    Genesis genesis = GenesisFile.parse(genesis(first.entry()).output());
    assertEquals(SigningDomain.NEWEST_VERSION, genesis.protocolVersion());
    assertEquals(FeeRecipients.allowFeeAddresses(genesis), genesis);
  }

  @Test
  void aNewChainMustNameItsL1() {
    Genesis genesis = GenesisFile.parse(genesis(first.entry()).output());
    assertEquals(OptionalLong.of(31_337), GenesisL1.chainId(genesis));
    List<String> unnamed = new ArrayList<>(List.of("genesis", first.entry().toString()));
    unnamed.addAll(first.clientOptions());
    Command.run(Map.of(), unnamed).assertFails(1, "give --l1-provider, or --l1-chain-id");
  }

  @Test
  void theGenesisHasTheMembersInOrderAndTheClientsFirstBlock() throws IOException {
    String windows = "\ufeff" + Files.readString(second.entry()).replace("\n", "\r\n");
    Files.writeString(second.entry(), windows, StandardCharsets.UTF_16LE);
    Command command = genesis(second.entry(), first.entry());
    Genesis genesis = GenesisFile.parse(command.output());
    assertEquals("", command.err());
    assertEquals(second.key.publicKey(), genesis.committee().member(0).key());
    assertEquals(first.key.publicKey(), genesis.committee().member(1).key());
    assertEquals(first.client.genesisHash(), genesis.initialState());

    Path bare = write("{\"key\": \"%s\", \"stake\": 1}".formatted(second.key.publicKey()));
    Command warned = genesis(first.entry(), bare);
    assertEquals(2, GenesisFile.parse(warned.output()).committee().size());
    assertTrue(warned.err().contains(bare + " has no 'ethereum' field"), warned.err());
  }

  @Test
  void blocksHave16MibUnlessAnOptionNamesAnotherSize() {
    assertEquals(16 << 20, GenesisFile.parse(genesis(first.entry()).output()).maxBlockBytes());
    Command named = genesisWith("--max-block-size=4M");
    assertEquals(4 << 20, GenesisFile.parse(named.output()).maxBlockBytes());
    for (String size : List.of("17M", "1023K", "4G", "0", "-1M", "4194304", "")) {
      genesisWith("--max-block-size=" + size).assertFails(2, "is not a size from 1M to 16M");
    }
  }

  @Test
  void noGenesisIsPrintedFromWrongInput() throws IOException {
    genesis().assertFails(2, "missing ENTRY");
    genesis(first.entry(), first.entry()).assertFails(1, "have the same key");
    genesis(first.keyFile()).assertFails(1, "it is a private key");
    genesis(chain.file("absent")).assertFails(1, "cannot read", "absent");
    for (String text : List.of("", "[]", "{}", Files.readString(first.entry()).repeat(2))) {
      genesis(write(text)).assertFails(1, "edited.json is not an entry");
    }
    genesis(write(" ".repeat(5000))).assertFails(1, "edited.json: it is longer than");
    genesis(write(Files.readString(first.entry()).replace(": 1,", ": 1.5,")))
        .assertFails(1, ": 'stake' is 1.5");
    Command secret = genesis(write("abcd".repeat(16)));
    secret.assertFails(1, "edited.json is not an entry");
    assertFalse(secret.err().contains("abcdabcd"), secret.err());

    Files.writeString(chain.file("jwt.hex"), "abcd".repeat(16));
    genesis(first.entry()).assertFails(1, "the same JWT secret");
    first.client.stop();
    genesis(first.entry()).assertFails(1, ":" + first.client.engineUrl().getPort());
  }

  private Command genesisAt(String anchor) {
    return genesisWith("--anchor=" + anchor);
  }

  private Command genesisWith(String option) {
    List<String> arguments = new ArrayList<>(List.of("genesis", LocalChain.L1, option));
    arguments.addAll(first.clientOptions());
    arguments.add(first.entry().toString());
    return Command.run(Map.of(), arguments);
  }

  @Test
  @Tag("slow")
  @Timeout(120)
  void aNewNetworkContinuesTheChainOfOneThatHasLostItsQuorum() throws IOException {
    chain.nodes().forEach(Node::start);
    first.get("/v0/evm/block/3");
    chain.nodes().forEach(Node::stop);
    long anchor = first.client.latest().number();

    genesis(first.entry()).assertFails(1, "is at block " + anchor, "--anchor latest");
    genesisAt("1000").assertFails(1, "latest block is " + anchor);
    genesisAt("safe").assertFails(2, "a block number or 'latest'");
    Command old = genesisAt("0");
    assertEquals(first.client.genesisHash(), GenesisFile.parse(old.output()).initialState());
    assertTrue(old.err().contains("cannot continue it after block 0"), old.err());

    first.markNewKey(chain.file("new"));
    first.start(
        "--genesis=" + write(genesisAt("latest").output()), "--storage=" + chain.file("new"));
    first.get("/v0/evm/block/" + (anchor + 4));
    for (long number = anchor + 1; number <= anchor + 4; number++) {
      assertEquals(
          first.client.chain().get((int) number).hash().toString(),
          first.get("/v0/evm/block/" + number).path("hash").asString());
    }
    String refusal = first.ask("/v0/evm/block/" + anchor).orElseThrow().toString();
    assertTrue(refusal.contains("genesis_block"), refusal);
  }

  @Test
  void theFeeKeyOwnsTheMembersAddressAndIsNeverOverwritten() throws IOException {
    Path file = chain.file("fees.hex");
    Command command =
        Command.run(
            Map.of("ESPRESSO_SEQUENCER_KEY", first.keyFile().toString()),
            List.of("fee-key", file.toString()));
    Command.run("fee-key", "--key=" + second.keyFile(), file.toString())
        .assertFails(1, "already exists");
    EthereumKey key = EthereumKey.of(Bytes.ofHex(Files.readString(file).strip()));
    assertEquals(first.address(), key.address().bytes());
    assertEquals(key.address().toString(), (command.output() + command.err()).strip());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    Command.run("fee-key", "--key=" + first.entry(), chain.file("other").toString())
        .assertFails(1, first.entry().toString());
  }

  @Test
  @Tag("slow")
  void anEncryptedKeyNeedsItsPassword() throws Exception {
    Path key = chain.file("encrypted.pem");
    KeyFiles.write(key, first.key, Optional.of("hunter2".toCharArray()));
    List<String> call = List.of("fee-key", "--key=" + key, chain.file("fees.hex").toString());
    Command.run(Map.of(), call).assertFails(1, "password");
    String address =
        Command.run(Map.of(DerivedProgram.PASSWORD_VARIABLE, "hunter2"), call).output();
    assertEquals(first.address(), Bytes.ofHex(address.strip()));
  }

  @Test
  @Timeout(120)
  @Tag("slow")
  void aNodeDoesNotStartOnAnotherChain() throws IOException {
    Path plain = write("{\"members\": [" + Files.readString(first.entry()) + "]}");
    Command.run(Map.of(), first.options("--genesis=" + plain))
        .assertFails(1, "does not belong to an EVM chain");
    Command.run(Map.of(), first.options("--genesis=" + chain.file("evm-genesis.json")))
        .assertFails(1, "evm-genesis.json");
    first.client.restartAsChain("another");
    Command.run(Map.of(), first.options())
        .assertFails(
            1,
            "belongs to another chain",
            first.client.genesisHash().toString(),
            second.client.genesisHash().toString());
  }

  @Test
  void theLoggedSettingsOmitSecretsInUrls() {
    String url =
        "http://127.0.0.1:%d/hunter2?key=hunter2".formatted(first.client.ethUrl().getPort());
    try (CapturedLog log = new CapturedLog()) {
      Command.run(
              Map.of(),
              first.options(
                  "--engine-url=" + url, "--eth-url=" + url, "--genesis=" + chain.file("absent")))
          .assertFails(1, "absent");
      assertTrue(log.text().contains("--eth-url http://"), log.text());
      assertFalse(log.text().contains("hunter2"), log.text());
    }
  }
}

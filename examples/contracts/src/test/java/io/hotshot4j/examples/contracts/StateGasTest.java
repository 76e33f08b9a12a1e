package io.hotshot4j.examples.contracts;

import static io.hotshot4j.examples.contracts.SettledChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Program;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import io.hotshot4j.settlement.internal.l1.ExitTerms;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.signing.StateCertificate;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/**
 * Proofs and claims made in Java, on a real EVM. {@code -Dgolden.update=true} builds the state of
 * {@link MillionKeys} again.
 */
@Tag("slow")
class StateGasTest {
  private static final Path BRIDGE =
      Path.of(
          "../../hotshot-impl/rollups/settlement/src/main/resources",
          "io/hotshot4j/settlement/internal/l1/StateBridge.json");
  private static final EthereumKey MEMBER = EthereumKey.of(Bytes.ofHex("11".repeat(32)));
  private static final EthereumCommittee COMMITTEE =
      new EthereumCommittee(new TreeMap<>(Map.of(MEMBER.address(), 1L)));

  private final Anvil l1 = Anvil.manual(Tools.anvil(Program.tools()));
  private final Map<String, Bytes> vectors = new HashMap<>();
  private final StringBuilder table = new StringBuilder();

  StateGasTest() throws Exception {}

  @BeforeAll
  static void needsNpm() throws Exception {
    NodeJs.assumeNpm();
  }

  @AfterEach
  void stop() {
    l1.close();
  }

  @Test
  void aMillionKeysCostWhatTheReadmeSays() throws Exception {
    EthereumAddress client =
        deploy(
            ContractCode.code("LightClient"),
            new AbiWriter().word(GENESIS).number(1).word(COMMITTEE.hash()));
    EthereumAddress bridge =
        deploy(
            code(BRIDGE),
            new AbiWriter()
                .word(GENESIS)
                .address(client)
                .number(1)
                .number(3600)
                .number(31337)
                .number(ExitTerms.DELAY.toSeconds())
                .bytes(Bytes.ofUtf8("cash/")));
    EthereumAddress balances =
        deploy(code(Path.of("src/test/vectors/Balances.json")), new AbiWriter().address(client));
    if (Boolean.getBoolean("golden.update")) {
      MillionKeys.write(bridge.bytes());
    }
    for (String line : Files.readAllLines(MillionKeys.FILE)) {
      vectors.put(line.substring(0, line.indexOf(' ')), Bytes.ofHex(line.replaceAll(".* ", "")));
    }
    FinalizedState state = settle(client);

    assertEquals(1, read(balances, state, "present").signum());
    assertEquals(0, read(balances, state, "absent").signum());

    // Without an open bridge there is no deposit, and this state has delivered one message.
    l1.transact(
        bridge.toString(),
        new AbiWriter().number(0).bytes(Bytes.ofUtf8("first")).call("send(uint64,bytes)"));
    Bytes confirm =
        withState(new AbiWriter(), state)
            .bytes(vector("position"))
            .bytes(vector("account"))
            .call("confirm(" + LightClientContract.STATE + ",uint256,bytes,bytes)");
    row("`confirm` with a new root", bridge, confirm, 0);
    Bytes deposit = new AbiWriter().bytes(MEMBER.address().bytes()).call("deposit(bytes)");
    row("`deposit`, 20 bytes", bridge, deposit, 1_000_000_000_000_000_000L);
    claim("`claim`, the first among 256 indexes", bridge, vector("claim-0"));
    claim("`claim`, the others", bridge, vector("claim-1"));
    assertTrue(
        Files.readString(Path.of("README.md")).replace("\r\n", "\n").contains(table),
        () -> "the table in README.md is not what was measured:\n" + table);
  }

  private FinalizedState settle(EthereumAddress client) throws IOException {
    Hash commitment = Hash.of(vector("commitment").toByteArray());
    FinalizedState state =
        new FinalizedState(
            1, 1_000_000, GENESIS, commitment, SettledChain.MILLIS, 1, COMMITTEE.hash());
    StateCertificate certificate = new StateCertificate(GENESIS, state, COMMITTEE);
    certificate.add(MEMBER.sign(state.signingHash(GENESIS)));
    l1.transact(
        client.toString(), certificate.arguments().call("update" + LightClientContract.ARGUMENTS));
    return state;
  }

  private BigInteger read(EthereumAddress balances, FinalizedState state, String name)
      throws IOException {
    Bytes call =
        withState(new AbiWriter().address(new EthereumAddress(vector(name + "-owner"))), state)
            .bytes(vector(name))
            .call("balanceOf(address," + LightClientContract.STATE + ",uint256,bytes)");
    row("`balanceOf`, " + name + " key", balances, call, 0);
    Json result = l1.rpc().call("eth_call", l1.request(balances.toString(), call, 0), "latest");
    return new BigInteger(1, result.bytes().toByteArray());
  }

  private void claim(String name, EthereumAddress bridge, Bytes encoded)
      throws IOException, DecodeException {
    Claim claim = Claim.decode(encoded);
    CanonicalWriter path = new CanonicalWriter(1024);
    claim.path().forEach(path::hash);
    Bytes call =
        new AbiWriter()
            .bytes(claim.withdrawal().encoded())
            .number(claim.count())
            .bytes(path.toBytes())
            .call("claim(bytes,uint64,bytes)");
    row(name, bridge, call, 0);
    Json balance =
        l1.rpc().call("eth_getBalance", "0x" + claim.withdrawal().to().toHex(), "latest");
    assertEquals(claim.withdrawal().gwei() * 1_000_000_000, balance.counter());
  }

  private void row(String name, EthereumAddress to, Bytes call, long wei) throws IOException {
    // A receipt does not show the gas for execution if the minimum for the calldata is higher.
    Map<String, String> request = l1.request(to.toString(), call, wei);
    List<Json> steps =
        l1.rpc()
            .call("debug_traceCall", request, "latest", Map.of("disableStack", true))
            .field("structLogs")
            .items();
    long execution = gasBefore(steps.getFirst()) - gasBefore(steps.getLast());
    int calldata = IntStream.range(0, call.length()).map(i -> call.get(i) == 0 ? 4 : 16).sum();
    long total = l1.send(request).field("gasUsed").counter();
    assertEquals(21_000 + Math.max(calldata + execution, calldata / 4 * 10), total, name);
    table.append(
        String.format(
            Locale.ROOT,
            "| %s | %,d | %,d | %,d | %,d |\n",
            name,
            call.length(),
            calldata,
            execution,
            total));
  }

  private static long gasBefore(Json step) throws IOException {
    return Long.parseLong(String.valueOf(step.field("gas").plain()));
  }

  /** Adds the state and its slot. */
  private static AbiWriter withState(AbiWriter arguments, FinalizedState state) {
    state.words().forEach(arguments::word);
    return arguments.number(0);
  }

  private Bytes vector(String name) {
    return vectors.getOrDefault(name, Bytes.EMPTY);
  }

  private EthereumAddress deploy(Bytes code, AbiWriter arguments) throws IOException {
    return EthereumAddress.parse(
        l1.deploy(new CanonicalWriter(64).raw(code).raw(arguments.toBytes()).toBytes()));
  }

  private static Bytes code(Path file) throws IOException {
    return Bytes.ofHex(
        new ObjectMapper().readTree(file.toFile()).required("bytecode").stringValue());
  }
}

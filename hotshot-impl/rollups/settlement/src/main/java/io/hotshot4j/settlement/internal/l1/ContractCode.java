package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Provides the creation code of the contracts that are bundled in this jar. */
public final class ContractCode {
  /** Each contract's creation code, cached because nodes often check addresses against it. */
  private static final Map<String, Bytes> CODES =
      Stream.of(
              "Bridge",
              "BridgeV1",
              "Inbox",
              "LightClient",
              "StakeTable",
              "StateBridge",
              "StateBridgeV1")
          .collect(Collectors.toUnmodifiableMap(name -> name, ContractCode::read));

  private ContractCode() {}

  /**
   * Returns the creation code of a contract, without arguments. A name that ends in {@code V1} is
   * that of a bridge's first version, which is no longer deployed but still in use.
   */
  public static Bytes code(String contract) throws IOException {
    return Objects.requireNonNull(CODES.get(contract), contract);
  }

  private static Bytes read(String contract) {
    String file = contract + ".json";
    try (InputStream in = ContractCode.class.getResourceAsStream(file)) {
      byte[] json = Objects.requireNonNull(in, file + " is missing from the jar").readAllBytes();
      return Json.parseFields(file, json, "bytecode").field("bytecode").bytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the data that creates a light client, which starts with the committee of this hash. */
  public static Bytes lightClient(Hash genesis, Epoch epoch, Hash committee) throws IOException {
    return PaymentRunner.creation(
        code("LightClient"), new AbiWriter().word(genesis).number(epoch.value()).word(committee));
  }
}

package io.hotshot4j.examples.contracts;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import tools.jackson.databind.ObjectMapper;

/**
 * Creation bytecode. A transaction that deploys a contract has it as its data, followed by the
 * arguments of the constructor, each of them 32 bytes: numbers and addresses with zeros in front.
 */
public final class Contracts {
  private Contracts() {}

  /** {@code LightClient(bytes32 genesis, uint64 epoch, bytes32 committee)}. */
  public static Bytes lightClient() {
    return bytecode("LightClient");
  }

  /**
   * {@code Rollup(uint64 namespace, address lightClient, address operator, uint64 firstHeight,
   * bytes32 genesis)}; without an operator, which is address zero, it is one of phase II.
   */
  public static Bytes rollup() {
    return bytecode("Rollup");
  }

  /** {@code ExecutionBlocks(address lightClient)}. */
  public static Bytes executionBlocks() {
    return bytecode("ExecutionBlocks");
  }

  /** {@code Witness(address lightClient)}, an example that verifies transactions. */
  public static Bytes witness() {
    return bytecode("Witness");
  }

  private static Bytes bytecode(String contract) {
    String file = contract + ".json";
    try (InputStream in = Contracts.class.getResourceAsStream(file)) {
      if (in == null) {
        throw new IllegalStateException(file + " is missing next to " + Contracts.class);
      }
      return Bytes.ofHex(new ObjectMapper().readTree(in).required("bytecode").stringValue());
    } catch (IOException e) {
      throw new UncheckedIOException(file + " is not readable", e);
    }
  }
}

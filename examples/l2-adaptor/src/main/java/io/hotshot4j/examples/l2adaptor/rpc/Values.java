package io.hotshot4j.examples.l2adaptor.rpc;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

/** Reads and writes the values of Ethereum's JSON-RPC. */
final class Values {
  static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private static final Pattern QUANTITY = Pattern.compile("0x[0-9a-fA-F]{1,64}");
  private static final BigInteger LARGEST = BigInteger.valueOf(Long.MAX_VALUE);
  private static final SecureRandom RANDOM = new SecureRandom();

  private Values() {}

  static StringNode hex(long value) {
    return StringNode.valueOf("0x" + Long.toHexString(value));
  }

  /** Parses a quantity. One that exceeds a long becomes the largest long. */
  static long quantity(JsonNode value, String name) throws RpcError {
    if (value.isIntegralNumber() && value.bigIntegerValue().signum() >= 0) {
      return value.bigIntegerValue().min(LARGEST).longValue();
    }
    if (!QUANTITY.matcher(value.asString("")).matches()) {
      throw invalid(
          name + " must be a hex number such as 0x1f, not " + Methods.shown(value.asString("")));
    }
    return new BigInteger(value.asString("").substring(2), 16).min(LARGEST).longValue();
  }

  static boolean isAbsent(JsonNode value) {
    return value.isMissingNode() || value.isNull();
  }

  /** Returns an id for a filter or subscription that other clients cannot guess. */
  static String newId() {
    return "0x" + new BigInteger(128, RANDOM).setBit(127).toString(16);
  }

  static RpcError invalid(String message) {
    return new RpcError(RpcError.INVALID_PARAMS, message);
  }
}

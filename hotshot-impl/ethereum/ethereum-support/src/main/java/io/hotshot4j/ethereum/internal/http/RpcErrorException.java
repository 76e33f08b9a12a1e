package io.hotshot4j.ethereum.internal.http;

import io.hotshot4j.support.internal.json.Json;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An error response from a JSON-RPC server. Secret parts of the URL, such as an API key, have been
 * removed from its texts.
 */
public final class RpcErrorException extends RpcException {
  private static final long serialVersionUID = 1L;
  private static final Pattern OUT_OF_RANGE =
      Pattern.compile("block height is (\\d{1,18}) but requested was (\\d{1,18})\\b");

  private final long code;
  private final String reason;
  private final transient Json data;

  /** Creates an exception from the code, message ({@code reason}) and data of a JSON-RPC error. */
  public RpcErrorException(String message, long code, String reason, Json data) {
    super(message);
    this.code = code;
    this.reason = reason;
    this.data = data;
  }

  /** Returns the JSON-RPC error code. */
  public long code() {
    return code;
  }

  /** Returns the server's own message, which may be long or contain control characters. */
  public String reason() {
    return reason;
  }

  /** Returns the error's data, such as the output of a revert. It may be null. */
  public Json data() {
    return data;
  }

  @Override
  RpcException copy(String message) {
    return new RpcErrorException(message, code, reason, data);
  }

  /** Returns whether the error's message or data matches a regular expression, ignoring case. */
  public boolean mentions(String pattern) {
    Object details = data.plain() instanceof Map<?, ?> fields ? fields.get("err") : data.plain();
    String text =
        Json.excerpt(reason) + (details instanceof String more ? " " + Json.excerpt(more) : "");
    return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).matcher(text).find();
  }

  /** Returns whether the error's text reports an EVM revert, invalid opcode or invalid jump. */
  public boolean isRevert() {
    return mentions("revert|invalid ?(fe)?opcode|invalid ?jump|^VM execution error\\.?( 0x\\w*)?$");
  }

  /** Like {@link #isRevert}, but also for code that has run out of gas or broken its stack. */
  public boolean isExecutionFailure() {
    return isRevert() || mentions("out ?of ?gas|stack ?(under|over)flow|opcode ?not ?found");
  }

  /** Returns whether an Ethereum client no longer has the state of the requested block. */
  public boolean isMissingState() {
    return !isRevert()
        && (isBelowHead()
            || mentions(
                "missing trie|historical state|no state available|archive"
                    + "|state.* (not available|unavailable|pruned)|due to pruning"));
  }

  /** Anvil has one text for a pruned state and a future block, so only its numbers tell which. */
  private boolean isBelowHead() {
    Matcher heights = OUT_OF_RANGE.matcher(reason);
    return heights.find() && Long.parseLong(heights.group(2)) < Long.parseLong(heights.group(1));
  }
}

package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads an inbox over JSON-RPC. It uses neither logs nor old state, which providers limit. Clients
 * word their errors differently (doc/guide/l1.md#providers), so an error's text only selects the
 * advice that is added to it.
 */
record RpcProvider(Rpc rpc, EthereumAddress inbox) implements Provider {
  static final JsonRpc.Access ACCESS =
      new JsonRpc.Access(
          Optional.empty(),
          "",
          "; check that the URL's path or query has the API key, and that the provider allows this"
              + " host name");

  private static final int WORD = 32;
  private static final String FINALIZED = "finalized";
  private static final String READ = "read(uint64,uint64)";

  private interface Decoder<S, T> {
    T decode(S answer) throws JsonException, DecodeException;
  }

  @Override
  public Terms terms() throws IOException {
    Hash genesis = call("genesis()", new AbiWriter(), CanonicalReader::hash);
    long step = call("step()", new AbiWriter(), RpcProvider::number);
    if (step == 0) {
      throw malformed("step()", "the step is 0");
    }
    Bytes exit = call("exit()", new AbiWriter(), RpcProvider::address);
    if (exit.equals(EthereumAddress.ZERO.bytes())) {
      return new Terms(genesis, step, Optional.empty());
    }
    Duration window = Duration.ofSeconds(call("window()", new AbiWriter(), RpcProvider::number));
    Bytes lightClient = call("lightClient()", new AbiWriter(), RpcProvider::address);
    L1Bridge bridge = new L1Bridge(inbox.bytes(), exit, lightClient, step, window, false);
    return new Terms(genesis, step, Optional.of(bridge));
  }

  @Override
  public long finalized() throws IOException {
    return block(FINALIZED).number();
  }

  @Override
  public L1Block block(long number) throws IOException {
    L1Block block = block(Json.quantity(number));
    if (block.number() != number) {
      throw malformed("block " + number, "it is block " + block.number());
    }
    return block;
  }

  private L1Block block(String tag) throws IOException {
    String advice =
        tag.equals(FINALIZED)
            ? "; check that it is in sync, that its consensus client runs, and that L1 finalizes"
            : "; use a provider that is in sync and has not pruned this block";
    Json answer;
    try {
      answer = ask("eth_getBlockByNumber", tag, false);
    } catch (RpcErrorException e) {
      throw mentions(e, "unknown block|block not found|prun") ? advised(e, advice) : e;
    }
    if (answer.isNull()) {
      throw new IOException("%s does not have the block %s%s".formatted(rpc, tag, advice));
    }
    return decode(
        "block " + tag,
        answer,
        block ->
            new L1Block(
                block.field("number").counter(),
                block.field("hash").hash(),
                block.field("timestamp").counter()));
  }

  @Override
  public List<L1Message> read(long first, long until) throws IOException {
    return call(
        READ,
        new AbiWriter().number(first).number(until),
        reader -> {
          long offset = number(reader);
          long length = number(reader);
          if (offset != WORD || length > reader.remaining()) {
            throw new DecodeException("it is not a byte string");
          }
          CanonicalReader content = new CanonicalReader(reader.raw((int) length));
          reader.raw(Math.floorMod(-length, WORD));
          List<L1Message> messages = L1Message.readAll(content, first);
          content.end();
          return messages;
        });
  }

  @Override
  public long count() throws IOException {
    return call("count()", new AbiWriter(), RpcProvider::number);
  }

  @Override
  public long confirmed() throws IOException {
    return call("next()", new AbiWriter(), RpcProvider::number);
  }

  private <T> T call(String function, AbiWriter arguments, Decoder<CanonicalReader, T> decoder)
      throws IOException {
    Map<String, String> call =
        Map.of("to", inbox.toString(), "data", "0x" + arguments.call(function).toHex());
    Bytes result;
    try {
      result = decode(function, ask("eth_call", call, "latest"), Json::bytes);
    } catch (RpcErrorException e) {
      throw explained(function, e);
    }
    if (result.isEmpty()) {
      throw new IOException(
          ("%s has no contract at %s; check the inbox's address, and that the provider serves the"
                  + " right L1 and is in sync")
              .formatted(rpc, inbox));
    }
    return decode(
        function,
        new CanonicalReader(result),
        reader -> {
          T value = decoder.decode(reader);
          reader.end();
          return value;
        });
  }

  private Json ask(String method, Object... parameters) throws IOException {
    try {
      return rpc.call(method, parameters);
    } catch (RpcException e) {
      throw e.isMalformed() || e.isTooLarge()
          ? new MalformedAnswer(String.valueOf(e.getMessage()))
          : e;
    }
  }

  private IOException explained(String function, RpcErrorException error) {
    if (mentions(error, "revert")) {
      return advised(
          error,
          function.equals(READ)
              ? "; wait until L1 has finalized the inbox's deployment and the provider is in sync"
              : "; the contract at %s is not an inbox, so check the address".formatted(inbox));
    }
    return function.equals(READ) && mentions(error, "gas|returndata")
        ? advised(error, "; the provider must allow calls of 6 million gas that return 70 kB")
        : error;
  }

  private static boolean mentions(RpcErrorException error, String words) {
    // What precedes the code has the host's name, and what follows has the error's data too.
    String text = String.valueOf(error.getMessage());
    return Pattern.compile(words, Pattern.CASE_INSENSITIVE)
        .matcher(text)
        .find(text.indexOf(": error "));
  }

  private static IOException advised(RpcErrorException error, String advice) {
    return new IOException(error.getMessage() + advice, error);
  }

  private static Bytes address(CanonicalReader reader) throws DecodeException {
    return reader.raw(WORD).slice(WORD - EthereumAddress.LENGTH, EthereumAddress.LENGTH);
  }

  private static long number(CanonicalReader reader) throws DecodeException {
    for (int high = Long.BYTES; high < WORD; high += Long.BYTES) {
      if (reader.i64() != 0) {
        throw new DecodeException("a number must be below 2^63");
      }
    }
    return Fields.number(reader, "a number");
  }

  private <S, T> T decode(String what, S answer, Decoder<S, T> decoder) throws MalformedAnswer {
    try {
      return decoder.decode(answer);
    } catch (DecodeException | JsonException e) {
      throw malformed(what, String.valueOf(e.getMessage()));
    }
  }

  private MalformedAnswer malformed(String what, String why) {
    return new MalformedAnswer("%s gave a malformed answer for %s: %s".formatted(rpc, what, why));
  }
}

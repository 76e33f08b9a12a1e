package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ExecutionBlockProperties {
  @Property(tries = 100)
  void aBlockSurvivesThePayloadAndJson(@ForAll long seed) throws DecodeException, IOException {
    ExecutionBlock block = block(new Random(seed));

    ExecutionBlock read =
        ExecutionBlock.of(Payload.decode(block.toPayload().encoded(), 100)).orElseThrow();
    Json json =
        Json.parse("the block", Json.write(block.fields().toJson(block.transactions(), List.of())));

    assertEquals(block.fields(), read.fields());
    assertEquals(block.transactions(), read.transactions());
    assertEquals(block.requests(), read.requests());
    assertEquals(block.fields(), Fields.fromJson(json, block.fields().attributes().beaconRoot()));
    assertEquals(block.transactions(), json.field("transactions").byteArrays());
  }

  @Property(tries = 10)
  void aChangedByteIsRefusedOrEncodesAnotherBlock(@ForAll long seed) throws DecodeException {
    Random random = new Random(seed);
    Bytes original = block(random).toPayload().encoded();
    int refused = 0;
    for (int at = 0; at < original.length(); at++) {
      byte[] changed = original.toByteArray();
      changed[at] ^= (byte) random.nextInt(1, 256);
      try {
        Payload payload = Payload.decode(Bytes.wrap(changed), 100);
        assertEquals(payload, ExecutionBlock.of(payload).orElseThrow().toPayload());
      } catch (DecodeException _) {
        refused++;
      }
    }
    assertTrue(refused > 0 && refused < original.length());
  }

  private static ExecutionBlock block(Random random) throws DecodeException {
    var fields =
        new Fields(
            hash(random),
            hash(random),
            number(random) / 4,
            new Attributes(number(random) / 4, bytes(random, 20), hash(random), hash(random)),
            hash(random),
            hash(random),
            bytes(random, 256),
            number(random),
            number(random),
            new BigInteger(32 * random.nextInt(9), random),
            number(random),
            number(random),
            bytes(random, random.nextInt(33)));
    return new ExecutionBlock(
        fields,
        IntStream.range(0, random.nextInt(4))
            .mapToObj(nonce ->
                random.nextBoolean()
                    ? Transactions.withBlob(nonce, hash(random))
                    : Transactions.call(nonce, random.nextInt(100)))
            .toList(),
        Stream.of("00", "01", "7f", "80", "ff")
            .filter(_ -> random.nextBoolean())
            .map(type -> Bytes.ofHex(type + bytes(random, random.nextInt(1, 9)).toHex()))
            .toList());
  }

  private static long number(Random random) {
    return random.nextLong() >>> random.nextInt(1, 64);
  }

  private static Hash hash(Random random) {
    return Hash.of(bytes(random, Hash.LENGTH).toByteArray());
  }

  private static Bytes bytes(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}

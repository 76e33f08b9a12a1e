package io.hotshot4j.bench.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Random;

/** An HTTP request whose transactions differ from those of the next request only in their ids. */
public final class Template {
  /** The namespace and the id. */
  public static final int SHORTEST_TRANSACTION = 24;

  private static final int ID_DIGITS = 16;
  private static final long NAMESPACE = 1;
  private static final String BINARY = "application/octet-stream";

  /** Transactions in the request. */
  final int count;

  /** Whether the answer has a status byte for each transaction. */
  final boolean isBatch;

  private final byte[] bytes;
  private final int firstId;
  private final int stride;

  private Template(String path, String type, byte[] body, int firstId, int count, boolean isBatch) {
    byte[] head =
        ("POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: %s\r\n%sContent-Length: %s\r\n\r\n")
            .formatted(path, type, isBatch ? "Accept: " + BINARY + "\r\n" : "", body.length)
            .getBytes(US_ASCII);
    this.bytes = ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
    this.firstId = head.length + firstId;
    this.stride = body.length / count;
    this.count = count;
    this.isBatch = isBatch;
  }

  /** One binary transaction of this length, including its namespace. */
  public static Template single(int length) {
    return new Template("/v0/submit/submit", BINARY, transaction(length), Long.BYTES, 1, false);
  }

  /** A binary batch. */
  public static Template batch(int length, int count) {
    ByteBuffer body = ByteBuffer.allocate(count * (Integer.BYTES + length));
    byte[] transaction = transaction(length);
    while (body.hasRemaining()) {
      body.putInt(length).put(transaction);
    }
    return new Template(
        "/v0/submit/batch", BINARY, body.array(), Integer.BYTES + Long.BYTES, count, true);
  }

  /** A new key with a value of this length. Hexadecimal digits are also valid base64. */
  public static Template etcdPut(int length) {
    String start = "{\"key\":\"";
    String value = Base64.getEncoder().encodeToString(transaction(length));
    String body = start + "0".repeat(ID_DIGITS) + "\",\"value\":\"" + value + "\"}";
    return new Template(
        "/v3/kv/put", "application/json", body.getBytes(US_ASCII), start.length(), 1, false);
  }

  static byte[] transaction(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return ByteBuffer.wrap(bytes).putLong(NAMESPACE).array();
  }

  /** Returns a request without ids. */
  ByteBuffer allocate() {
    return ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
  }

  /** Numbers the transactions of a request consecutively. */
  void number(ByteBuffer request, long first) {
    for (int i = 0; i < count; i++) {
      long id = first + i;
      for (int digit = ID_DIGITS - 1; digit >= 0; digit--, id >>>= 4) {
        request.put(firstId + i * stride + digit, (byte) Character.forDigit((int) id & 15, 16));
      }
    }
  }
}

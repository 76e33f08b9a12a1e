package io.hotshot4j.transport.tcp.internal.address;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.regex.Pattern;

/** A host name or IP address, and a port. */
public record Endpoint(String host, int port) {
  private static final int HOST_LENGTH = 253;
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:%-]{1," + HOST_LENGTH + "}");

  public Endpoint {
    if (!HOST.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "a peer's host must be a host name or an IP address, without a scheme or a path");
    }
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
    }
  }

  void write(CanonicalWriter writer) {
    writer.bytes(Bytes.ofUtf8(host)).i32(port);
  }

  static Endpoint read(CanonicalReader reader) throws DecodeException {
    try {
      return new Endpoint(reader.bytes(HOST_LENGTH, "length of a host").utf8(), reader.i32());
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}

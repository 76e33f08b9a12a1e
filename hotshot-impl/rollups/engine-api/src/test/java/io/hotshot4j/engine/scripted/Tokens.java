package io.hotshot4j.engine.scripted;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Checks the JSON Web Tokens of the Engine API. */
final class Tokens {
  private static final String BEARER = "Bearer ";
  private static final long TOLERANCE_SECONDS = 60;

  private Tokens() {}

  /** Why an Authorization header is refused, if it is. */
  static Optional<String> objection(@Nullable String header, Bytes secret, long nowSeconds) {
    if (header == null || !header.startsWith(BEARER)) {
      return Optional.of("missing token");
    }
    String[] parts = header.substring(BEARER.length()).split("\\.");
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret.toByteArray(), "HmacSHA256"));
      if (parts.length != 3 || !decode(parts[0]).path("alg").asString("").equals("HS256")) {
        return Optional.of("token is malformed");
      }
      byte[] signature = mac.doFinal((parts[0] + "." + parts[1]).getBytes(UTF_8));
      if (!Base64.getUrlEncoder().withoutPadding().encodeToString(signature).equals(parts[2])) {
        return Optional.of("signature is invalid");
      }
      JsonNode issued = decode(parts[1]).path("iat");
      return issued.isNumber() && Math.abs(issued.asLong() - nowSeconds) <= TOLERANCE_SECONDS
          ? Optional.empty()
          : Optional.of("stale token");
    } catch (IOException | IllegalArgumentException | GeneralSecurityException _) {
      return Optional.of("token is malformed");
    }
  }

  private static JsonNode decode(String part) throws IOException {
    return Json.MAPPER.readTree(Base64.getUrlDecoder().decode(part));
  }
}

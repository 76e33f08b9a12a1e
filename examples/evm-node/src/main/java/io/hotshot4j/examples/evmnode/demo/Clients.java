package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.common.file.FileFaults;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.text.UserText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/**
 * The execution clients of a chain, one for each member.
 *
 * @param jwtSecret the file with the secret of all clients
 * @param genesis the clients' genesis file
 * @param fundedKey the file with the private key of an account that has ether
 */
public record Clients(
    List<URI> engineUrls, List<URI> ethUrls, Path jwtSecret, Path genesis, Path fundedKey) {
  /** Returns the address of the funded account. */
  public EthereumAddress fundedAccount() {
    try {
      String digits = UserText.read(fundedKey, 1024).strip().replaceFirst("^0x", "");
      return EthereumKey.of(Bytes.wrap(HexFormat.of().parseHex(digits))).address();
    } catch (IOException e) {
      throw new DemoException("cannot read " + fundedKey + ": " + FileFaults.explain(e), e);
    } catch (IllegalArgumentException e) {
      // The cause might quote the secret.
      throw new DemoException(fundedKey + " must hold a private key as 64 hex digits");
    }
  }
}

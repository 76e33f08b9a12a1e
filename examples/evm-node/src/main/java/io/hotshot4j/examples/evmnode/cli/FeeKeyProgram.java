package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.support.internal.file.OwnerOnlyFileCreator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Exports the Ethereum key of a member, so that a wallet can spend its fees. */
@Command(
    name = "evm-node fee-key",
    sortOptions = false,
    description =
        "Writes the private key of the account that receives the fees of a member without --fee-address"
            + " to FILE, as 64 hex"
            + " digits that a wallet can import, and prints the account's address. The same key"
            + " signs finalized states for contracts, so guard it like the member's key.")
final class FeeKeyProgram extends Program {
  @Parameters(paramLabel = "FILE", description = "New file, which only its owner can read.")
  private @Nullable Path file;

  @Mixin private MemberKey key = new MemberKey();

  @Override
  public Integer call() {
    Bytes secret = Bytes.wrap(key.read(this).deriveSecret("ethereum"));
    byte[] line = (secret.toHex() + "\n").getBytes(StandardCharsets.US_ASCII);
    try {
      OwnerOnlyFileCreator.write(Objects.requireNonNull(file), out -> out.write(line));
    } catch (IOException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
    say(EthereumKey.of(secret).address().toString());
    return 0;
  }
}

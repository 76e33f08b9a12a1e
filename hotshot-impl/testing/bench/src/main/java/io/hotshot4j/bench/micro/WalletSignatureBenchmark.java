package io.hotshot4j.bench.micro;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.SignerCache;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** The check of an Ethereum wallet's signature. */
@SuppressWarnings("NullAway.Init") // set by JMH
public class WalletSignatureBenchmark extends Microbenchmark {
  private static final int WALLETS = 256;

  /** With 0, each key is recovered. Otherwise all wallets are returning ones. */
  @Param({"0", "256"})
  public int cached;

  private record Signed(EthereumAddress account, Hash hash, EthereumSignature signature) {}

  private final List<Signed> requests = new ArrayList<>();
  private SignerCache cache;
  private int next;

  /** Makes the signatures. */
  @Setup
  public void prepare() {
    cache = new SignerCache(cached);
    for (int i = 0; i < WALLETS; i++) {
      Hash hash = Sha256.hash(Bytes.ofLong(i));
      EthereumKey key = EthereumKey.of(Bytes.wrap(hash.toByteArray()));
      requests.add(new Signed(key.address(), hash, key.sign(hash)));
    }
  }

  /** Checks one signature. */
  @Benchmark
  public boolean verify() {
    Signed request = requests.get(next++ % WALLETS);
    return cache.isSigner(request.account, request.hash, request.signature);
  }
}

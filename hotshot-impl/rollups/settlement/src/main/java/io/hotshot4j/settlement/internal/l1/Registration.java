package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.node.members.Seat;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A validator's entry as the stake table contract stores it. The contract has verified only the
 * signature of the member's Ethereum address.
 *
 * @param member the address with which the member signs for contracts
 * @param owner the account that has paid the stake
 * @param digest what the address has signed
 * @param signature the consensus key's signature of the digest
 * @param proof the address's proof that it belongs to the key
 * @param url the member's API URL, of which the contract checks only the length
 */
public record Registration(
    EthereumAddress member,
    long gwei,
    EthereumAddress owner,
    PublicKey key,
    Hash digest,
    Signature signature,
    Bytes proof,
    Bytes url) {
  /** The maximum length of a member's API URL, in bytes. */
  public static final int MAX_URL = 128;

  /** The highest stake of one validator, in gwei. */
  public static final long MAX_STAKE = 1L << 55;

  /** The maximum length of an {@link #encoded} registration, in bytes. */
  static final int MAX_BYTES = 241 + MAX_URL;

  private static final String TAG = "hotshot4j/stake-registration";

  /**
   * The context that a registration's signatures cover, so that they cannot be replayed elsewhere.
   *
   * @param genesis the hash of the network's genesis
   * @param owner the account that will send it
   * @param nonce the number of the address's latest registration in the table, or 0
   */
  public record Scope(
      Hash genesis, long l1ChainId, EthereumAddress table, EthereumAddress owner, long nonce) {}

  /**
   * Creates a registration, signed by a consensus key and with the proof of the Ethereum address
   * that is derived from it. {@code gwei} is the total stake, not an increase.
   */
  public static Registration sign(
      Scope scope, Signer key, Function<String, byte[]> deriveSecret, long gwei, String url) {
    MemberAddress address = MemberAddress.of(key.publicKey(), deriveSecret);
    Bytes text = Bytes.ofUtf8(url);
    Hash digest =
        Keccak.hash(
            new AbiWriter()
                .word(Keccak.hash(Bytes.ofUtf8(TAG)))
                .number(scope.l1ChainId())
                .address(scope.table())
                .address(scope.owner())
                .address(address.address())
                .word(word(key.publicKey()))
                .number(gwei)
                .number(scope.nonce())
                .word(Keccak.hash(text))
                .toBytes());
    Signature signature = key.sign(statement(scope.genesis(), digest)).toCompletableFuture().join();
    Bytes proof = address.proof().encoded();
    return new Registration(
        address.address(), gwei, scope.owner(), key.publicKey(), digest, signature, proof, text);
  }

  /**
   * Returns the statement that the consensus key signs for a registration. A staker knows only the
   * genesis hash, so the rest of the signing domain is constant.
   */
  private static Statement statement(Hash genesis, Hash digest) {
    Hash subject = CanonicalWriter.tagged(TAG, Hash.LENGTH).hash(digest).sha256();
    return Statement.approval(new SigningDomain(1, 0, genesis), Epoch.FIRST, subject);
  }

  private static Hash word(PublicKey key) {
    return Hash.of(key.encoded().toByteArray());
  }

  /**
   * Returns the call data that submits this registration to the stake table, signed with the
   * member's Ethereum key.
   */
  public Bytes call(EthereumKey address) {
    CanonicalWriter signatures = new CanonicalWriter(256).raw(address.sign(digest).encoded());
    return new AbiWriter()
        .address(member)
        .word(word(key))
        .bytes(url)
        .bytes(signatures.raw(signature.encoded()).raw(proof).toBytes())
        .call("register(address,bytes32,bytes,bytes)");
  }

  /** Returns this registration in the encoding in which the stake table contract lists it. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(MAX_BYTES).raw(member.bytes()).i64(gwei);
    writer.raw(owner.bytes()).raw(key.encoded()).hash(digest).raw(signature.encoded());
    return writer.raw(proof).raw(url).toBytes();
  }

  /**
   * Decodes a registration as the contract lists it. It fails only for bytes that the contract
   * cannot return, whatever a caller has registered.
   */
  static Registration decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(Bytes.wrap(encoded.toByteArray()));
    EthereumAddress member = new EthereumAddress(reader.raw(EthereumAddress.LENGTH));
    long gwei = reader.i64();
    if (gwei < 1 || gwei > MAX_STAKE) {
      throw new DecodeException("a stake is out of range");
    }
    return new Registration(
        member,
        gwei,
        new EthereumAddress(reader.raw(EthereumAddress.LENGTH)),
        new PublicKey(reader.raw(32)),
        reader.hash(),
        new Signature(reader.raw(64)),
        reader.raw(EthereumSignature.LENGTH),
        reader.raw(reader.remaining()));
  }

  /**
   * Returns the registrations that are valid and do not repeat a key or an address. Invalid ones
   * are dropped first, so that nobody displaces a key by naming it. Of those with the same key or
   * address, the first then wins.
   */
  public static List<Registration> counted(Hash genesis, List<Registration> all) {
    Verifier verifier = Ed25519.verifier();
    Set<Bytes> taken = new HashSet<>();
    List<Registration> counted = new ArrayList<>();
    for (Registration it : all) {
      List<Bytes> names = List.of(it.key.encoded(), it.member.bytes());
      if (it.isValid(genesis, verifier) && names.stream().noneMatch(taken::contains)) {
        taken.addAll(names);
        counted.add(it);
      }
    }
    return counted;
  }

  private boolean isValid(Hash genesis, Verifier verifier) {
    try {
      return verifier.isValidKey(key)
          && verifier.verify(key, statement(genesis, digest), signature)
          && MemberAddress.decode(provenAddress()).belongsTo(key);
    } catch (DecodeException _) {
      return false;
    }
  }

  private Bytes provenAddress() {
    return new CanonicalWriter(MemberAddress.LENGTH).raw(member.bytes()).raw(proof).toBytes();
  }

  /**
   * Returns this registration as a committee entry. Its URL is empty unless it passes {@link
   * #isUrl}.
   */
  public StakedSeat seat() {
    String text = new String(url.toByteArray(), StandardCharsets.ISO_8859_1);
    return new StakedSeat(
        new Seat(new Member(key, gwei), Optional.of(provenAddress())), isUrl(text) ? text : "");
  }

  /**
   * Returns whether a text is an HTTP or HTTPS URL in at most 128 printable ASCII characters, with
   * a host and a possible port, and without user, query or fragment.
   */
  public static boolean isUrl(String text) {
    try {
      if (text.length() > MAX_URL || !text.matches("https?://[!-~&&[^@?#]]+")) {
        return false;
      }
      URI url = new URI(text);
      return url.getHost() != null && url.getPort() != 0 && url.getPort() <= 0xffff;
    } catch (URISyntaxException _) {
      return false;
    }
  }
}

package io.hotshot4j.examples.hsm;

import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKA_EC_POINT;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKK_EC_EDWARDS;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKM_EC_EDWARDS_KEY_PAIR_GEN;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKM_EDDSA;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.xipki.pkcs11.wrapper.AttributeVector;
import org.xipki.pkcs11.wrapper.KeyPairTemplate;
import org.xipki.pkcs11.wrapper.Mechanism;
import org.xipki.pkcs11.wrapper.PKCS11Module;
import org.xipki.pkcs11.wrapper.PKCS11Token;
import org.xipki.pkcs11.wrapper.Slot;
import org.xipki.pkcs11.wrapper.TokenException;

/** Signs with an Ed25519 key that never leaves its PKCS#11 token. */
public final class Pkcs11Signer implements Signer {
  private static final int KEY_BYTES = 32;

  /** The DER encoding of Ed25519's object identifier, 1.3.101.112. */
  private static final Bytes ED25519 = Bytes.ofHex("06032b6570");

  private final PKCS11Token token;
  private final Executor executor;
  private final String label;
  private final PublicKey publicKey;
  private volatile long privateKey;

  /**
   * Creates a signer for the key pair with the given label.
   *
   * @param executor runs the blocking calls to the token, so that they do not block the node
   */
  public Pkcs11Signer(PKCS11Token token, String label, Executor executor) throws TokenException {
    this.token = token;
    this.executor = executor;
    this.label = label;
    privateKey = findPrivateKey();
    long handle = find(token, AttributeVector.newPublicKey(CKK_EC_EDWARDS).label(label));
    byte[] point = token.getAttrValues(handle, CKA_EC_POINT).ecPoint();
    // Some tokens prefix the key with a 2-byte DER header.
    if (point.length != KEY_BYTES && point.length != KEY_BYTES + 2) {
      throw new TokenException("the key '" + label + "' is not an Ed25519 key");
    }
    publicKey = new PublicKey(Bytes.wrap(point, point.length - KEY_BYTES, KEY_BYTES));
  }

  /** Logs in to the token that has the given label. */
  public static PKCS11Token login(PKCS11Module module, String label, char[] pin)
      throws TokenException {
    for (Slot slot : module.getSlotList(true)) {
      if (slot.getToken().getTokenInfo().getLabel().strip().equals(label)) {
        return new PKCS11Token(slot.getToken(), false, pin);
      }
    }
    throw new TokenException("no token has the label '" + label + "'");
  }

  /** Generates a key pair on the token. The private key cannot be extracted. */
  public static void generate(PKCS11Token token, String label) throws TokenException {
    KeyPairTemplate pair =
        new KeyPairTemplate(CKK_EC_EDWARDS).labels(label).token(true).signVerify(true);
    pair.publicKey().ecParams(ED25519.toByteArray());
    pair.privateKey().private_(true).sensitive(true).extractable(false);
    token.generateKeyPair(new Mechanism(CKM_EC_EDWARDS_KEY_PAIR_GEN), pair);
  }

  private long findPrivateKey() throws TokenException {
    return find(token, AttributeVector.newPrivateKey(CKK_EC_EDWARDS).label(label));
  }

  private static long find(PKCS11Token token, AttributeVector key) throws TokenException {
    long[] found = token.findAllObjects(key);
    if (found.length != 1) {
      throw new TokenException(
          "expected 1 key labelled '" + key.label() + "', found " + found.length);
    }
    return found[0];
  }

  @Override
  public PublicKey publicKey() {
    return publicKey;
  }

  @Override
  public CompletionStage<Signature> sign(Statement statement) {
    byte[] message = statement.encoded().toByteArray();
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return new Signature(Bytes.wrap(signOnToken(message)));
          } catch (TokenException e) {
            throw new CompletionException(e);
          }
        },
        executor);
  }

  private byte[] signOnToken(byte[] message) throws TokenException {
    try {
      return token.sign(new Mechanism(CKM_EDDSA), privateKey, message);
    } catch (TokenException _) {
      // Sessions and key handles do not survive a restart of the HSM.
      token.closeAllSessions();
      privateKey = findPrivateKey();
      return token.sign(new Mechanism(CKM_EDDSA), privateKey, message);
    }
  }
}

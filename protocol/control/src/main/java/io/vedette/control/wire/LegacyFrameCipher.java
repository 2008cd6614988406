package io.vedette.control.wire;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates frames with AES-GCM after a {@link LegacyHandshake}.
 *
 * <p>Each direction has its own key, derived from the shared secret and both greetings, each of
 * which contains a random nonce. Frame <i>n</i> is encrypted with <i>n</i> as the GCM nonce.
 * Confined to the event loop.
 */
final class LegacyFrameCipher {
  private static final String CIPHER = "AES/GCM/NoPadding";
  private static final int TAG_BITS = 128;
  private static final int NUMBER_BYTES = 12;

  private final SecretKeySpec outward;
  private final SecretKeySpec inward;

  /** Reused, because looking up a cipher takes longer than encrypting a frame. */
  private final Cipher encryptor = cipher();

  private final Cipher decryptor = cipher();
  private long encryptedFrames;
  private long decryptedFrames;

  private LegacyFrameCipher(byte[] outward, byte[] inward) {
    this.outward = new SecretKeySpec(outward, "AES");
    this.inward = new SecretKeySpec(inward, "AES");
  }

  /** Creates the cipher of the connecting side. Greetings are whole frames. */
  static LegacyFrameCipher ofClient(
      MemberSecrets.Secret secret, byte[] clientGreeting, byte[] serverGreeting) {
    return new LegacyFrameCipher(
        key(secret, "caller", clientGreeting, serverGreeting),
        key(secret, "called", clientGreeting, serverGreeting));
  }

  /** Creates the cipher of the accepting side. */
  static LegacyFrameCipher ofServer(
      MemberSecrets.Secret secret, byte[] clientGreeting, byte[] serverGreeting) {
    return new LegacyFrameCipher(
        key(secret, "called", clientGreeting, serverGreeting),
        key(secret, "caller", clientGreeting, serverGreeting));
  }

  private static byte[] key(
      MemberSecrets.Secret secret, String writer, byte[] greeting, byte[] serverGreeting) {
    byte[] length = ByteBuffer.allocate(Integer.BYTES).putInt(greeting.length).array();
    return MemberSecrets.mac(
        secret.key(), MemberSecrets.utf8(writer), length, greeting, serverGreeting);
  }

  byte[] encrypt(byte[] frame) {
    try {
      begin(encryptor, Cipher.ENCRYPT_MODE, outward, encryptedFrames++);
      return encryptor.doFinal(frame);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encrypt a frame", e);
    }
  }

  /**
   * Decrypts a frame from the peer.
   *
   * @throws GeneralSecurityException if it is not the peer's next authentic frame
   */
  byte[] decrypt(byte[] frame) throws GeneralSecurityException {
    begin(decryptor, Cipher.DECRYPT_MODE, inward, decryptedFrames++);
    return decryptor.doFinal(frame);
  }

  private static Cipher cipher() {
    try {
      return Cipher.getInstance(CIPHER);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support " + CIPHER, e);
    }
  }

  private static void begin(Cipher cipher, int mode, SecretKeySpec key, long number)
      throws GeneralSecurityException {
    byte[] nonce = ByteBuffer.allocate(NUMBER_BYTES).putLong(number).array();
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
  }
}

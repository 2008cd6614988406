package io.vedette.control.wire;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates the frames of one control connection with AES-GCM. A third party
 * cannot read frames, and the receiver detects forged, modified, replayed, reordered and omitted
 * frames.
 *
 * <p>Each direction has its own key, derived from the shared secret and both greetings, each of
 * which contains a random nonce. Frame <i>n</i> is encrypted with <i>n</i> as the GCM nonce.
 * Confined to the event loop.
 */
final class EncryptedSession {
  private static final String CIPHER = "AES/GCM/NoPadding";
  private static final int TAG_BITS = 128;
  private static final int NUMBER_BYTES = 12;

  private final SecretKeySpec outward;
  private final SecretKeySpec inward;

  /** Reused, because looking up a cipher takes longer than encrypting a frame. */
  private final Cipher encryptor = cipher();

  private final Cipher decryptor = cipher();
  private long encryptedFrames;
  private long opened;

  private EncryptedSession(byte[] outward, byte[] inward) {
    this.outward = new SecretKeySpec(outward, "AES");
    this.inward = new SecretKeySpec(inward, "AES");
  }

  /** The end that dialled; greetings are whole frames. */
  static EncryptedSession ofCaller(
      MemberSecrets.Secret secret, byte[] callersGreeting, byte[] answer) {
    return new EncryptedSession(
        key(secret, "caller", callersGreeting, answer),
        key(secret, "called", callersGreeting, answer));
  }

  /** The end that was dialled. */
  static EncryptedSession ofCalled(
      MemberSecrets.Secret secret, byte[] callersGreeting, byte[] answer) {
    return new EncryptedSession(
        key(secret, "called", callersGreeting, answer),
        key(secret, "caller", callersGreeting, answer));
  }

  private static byte[] key(
      MemberSecrets.Secret secret, String writer, byte[] greeting, byte[] answer) {
    byte[] length = ByteBuffer.allocate(Integer.BYTES).putInt(greeting.length).array();
    return MemberSecrets.mac(secret.key(), MemberSecrets.utf8(writer), length, greeting, answer);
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
    begin(decryptor, Cipher.DECRYPT_MODE, inward, opened++);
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
    byte[] place = ByteBuffer.allocate(NUMBER_BYTES).putLong(number).array();
    cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, place));
  }
}

package dchat.node.setup;

import dchat.http.api.AdminToken;
import dchat.node.config.StartException.InTheWay;
import dchat.tls.CertificateAuthority;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32;

/**
 * Everything that another machine needs to join a cluster, as one word: a member's address and the
 * secret of the cluster's certificate authority. Anyone who has it can become a member.
 *
 * @param secret of the {@link CertificateAuthority}
 * @param address {@code host:port} for clients of a member
 * @param open whether guests may read and write
 */
record JoinCode(String cluster, byte[] secret, String address, boolean open) {
  private static final byte VERSION = 1;
  private static final int FIXED_BYTES = 2 + CertificateAuthority.SECRET_BYTES + Integer.BYTES;

  private static final String DAMAGED =
      "The join code is incomplete or mistyped. Copy the whole command that 'dchat setup' printed"
          + " on the other machine.";

  /** Returns the cluster's certificate authority. */
  CertificateAuthority authority() {
    try {
      return CertificateAuthority.of(cluster + " CA", secret);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no P-256", e);
    }
  }

  /** Returns the cluster's admin token, unless an administrator has replaced it. */
  AdminToken firstAdminToken() throws GeneralSecurityException {
    return AdminToken.of(authority().derive(SetupPlan.ADMIN_TOKEN));
  }

  /** Returns the member's URL. */
  URI url() {
    return URI.create("https://" + address);
  }

  /** Returns the code with another address of the member. */
  JoinCode at(String newAddress) {
    return new JoinCode(cluster, secret, newAddress, open);
  }

  /** Returns the command that makes another machine a member. */
  String command() {
    return "sudo dchat setup --join " + text();
  }

  /** Returns the code as text. */
  String text() {
    byte[] names = (cluster + "\n" + address).getBytes(StandardCharsets.UTF_8);
    ByteBuffer bytes = ByteBuffer.allocate(FIXED_BYTES + names.length);
    bytes.put(VERSION).put((byte) (open ? 1 : 0)).put(secret).put(names);
    bytes.putInt(checksum(bytes.array(), bytes.position()));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
  }

  /**
   * @param text may be wrapped, as in a mail
   */
  static JoinCode parse(String text) {
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(text.replaceAll("\\s+", ""));
    } catch (IllegalArgumentException e) {
      throw new InTheWay(DAMAGED, e);
    }
    int end = bytes.length - Integer.BYTES;
    if (bytes.length <= FIXED_BYTES || ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes, end)) {
      throw new InTheWay(DAMAGED);
    }
    if (bytes[0] != VERSION) {
      throw new InTheWay("The join code is from a newer DChat. Install the same version here.");
    }
    int names = 2 + CertificateAuthority.SECRET_BYTES;
    String[] parts = new String(bytes, names, end - names, StandardCharsets.UTF_8).split("\n", 2);
    return new JoinCode(parts[0], Arrays.copyOfRange(bytes, 2, names), parts[1], bytes[1] == 1);
  }

  private static int checksum(byte[] bytes, int end) {
    CRC32 checksum = new CRC32();
    checksum.update(bytes, 0, end);
    return (int) checksum.getValue();
  }

  /** Doesn't contain the secret. */
  @Override
  public String toString() {
    return "JoinCode[" + cluster + " at " + address + "]";
  }
}

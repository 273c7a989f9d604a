package dchat.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import org.junit.jupiter.api.Test;

/** Compares the encryption with the example in appendix A of RFC 8291. */
class EncryptionTest {
  private static final String BROWSER =
      "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
  private static final String SECRET = "BTBZMqHH6r4Tts7J_aSIgg";

  @Test
  void the_example_of_the_standard_is_encrypted_as_shown_there() throws Exception {
    var own =
        new KeyPair(
            Curve.publicKey(
                Curve.bytes(
                    "BP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A8")),
            Curve.privateKey(Curve.bytes("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw")));

    byte[] encrypted =
        Encryption.encrypt(
            "When I grow up, I want to be a watermelon".getBytes(StandardCharsets.US_ASCII),
            Curve.bytes(BROWSER),
            Curve.bytes(SECRET),
            own,
            Curve.bytes("DGv6ra1nlYgDCS1FRnbzlw"));

    assertThat(Curve.text(encrypted))
        .isEqualTo(
            "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLoc"
                + "InmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyou"
                + "BWLVWGNWQexSgSxsj_Qulcy4a-fN");
  }

  @Test
  void an_empty_secret_is_refused() {
    assertThat(Encryption.isUsable(BROWSER, SECRET)).isTrue();
    assertThat(Encryption.isUsable(BROWSER, "")).isFalse();
  }

  @Test
  void a_key_that_is_not_on_the_curve_is_refused() {
    byte[] key = Curve.bytes(BROWSER);
    key[64]++;
    assertThatExceptionOfType(GeneralSecurityException.class)
        .isThrownBy(() -> Encryption.encrypt(new byte[1], key, Curve.bytes(SECRET)));
  }
}

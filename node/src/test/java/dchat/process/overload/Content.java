package dchat.process.overload;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import javax.imageio.ImageIO;

/**
 * What the chat contains before the load begins.
 *
 * @param owner the token of the owner, who wrote the long messages and posted the slides
 * @param writer the token of the member who keeps chatting
 * @param hook the path of an incoming webhook
 * @param message the longest message, as a request's body
 * @param alert a body for the webhook, of nearly the largest size
 */
record Content(
    String owner, String writer, String hook, byte[] slides, byte[] message, byte[] alert) {
  private static final int LONG_MESSAGES = 30;

  static Content create(Chat chat, SmallNode node, Random random) throws IOException {
    String owner = register(chat, node, "olga");
    String writer = register(chat, node, "wanda");
    register(chat, node, "sam");
    chat.ask(node, Request.of(owner, "PUT /v1/rooms/long"));
    chat.ask(
        node, Request.of(owner, "PATCH /v1/policy").withJson("{\"files.mib-per-day\":100000}"));
    String text =
        "{\"text\":\"%s\"}"
            .formatted(
                "needle " + "Donaudampfschifffahrtsgesellschaftskapitänsmütze — ".repeat(320));
    for (int i = 0; i < LONG_MESSAGES; i++) {
      chat.ask(node, Request.of(owner, "PUT /v1/rooms/long/messages/long" + i).withJson(text));
    }
    byte[] slides = new byte[1 << 20];
    random.nextBytes(slides);
    chat.ask(node, Request.of(owner, "PUT /v1/files/slides?name=slides.pdf").withBody(slides));
    chat.ask(node, Request.of(owner, "PUT /v1/files/slides/preview").withBody(preview(random)));
    chat.ask(
        node,
        Request.of(owner, "PUT /v1/rooms/general/messages/slides")
            .withJson("{\"files\":[\"slides\"]}"));
    Request hook =
        Request.of(owner, "POST /v1/hooks")
            .withHeader("Idempotency-Key", "hook")
            .withJson(
                "{\"name\":\"ci\",\"room\":\"long\",\"token\":\"%s\"}".formatted("t".repeat(32)));
    String alert = "{\"text\":\"failed\",\"log\":\"%s\"}".formatted("x".repeat(1_000_000));
    return new Content(
        owner,
        writer,
        URI.create(chat.ask(node, hook).json().required("url").asText()).getPath(),
        slides,
        text.getBytes(StandardCharsets.UTF_8),
        alert.getBytes(StandardCharsets.UTF_8));
  }

  static Request signIn(String name) {
    return Request.of("", "POST /v1/session").withJson(credentials(name));
  }

  private static String register(Chat chat, SmallNode node, String name) {
    chat.ask(
        node,
        Request.of("", "POST /v1/accounts")
            .withHeader("Idempotency-Key", name)
            .withJson(credentials(name)));
    return chat.ask(node, signIn(name)).json().required("token").asText();
  }

  private static String credentials(String name) {
    return "{\"name\":\"%s\",\"password\":\"correct horse battery\"}".formatted(name);
  }

  /** Returns a JPEG of nearly the largest size of a preview. */
  private static byte[] preview(Random random) throws IOException {
    var noise = new BufferedImage(380, 380, BufferedImage.TYPE_INT_RGB);
    noise.setRGB(0, 0, 380, 380, random.ints(380 * 380).toArray(), 0, 380);
    var jpeg = new ByteArrayOutputStream();
    ImageIO.write(noise, "jpeg", jpeg);
    return jpeg.toByteArray();
  }
}

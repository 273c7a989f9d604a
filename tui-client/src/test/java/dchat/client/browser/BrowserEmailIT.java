package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.browser.DemoInBrowser.tapAnew;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;

/** A customer on a phone without push, from the invitation to a confirmed address. */
@Tag("extended")
@Tag("browser")
class BrowserEmailIT {
  private static final String ADDRESS = "ida@example.org";
  private static final String TYPO = "iad@example.org";
  private static final String OFFER = "Get an e-mail when you miss a message?";
  private static final String AWAY = "@eve is signed out and won’t be notified.";
  private static final Pattern LINK = Pattern.compile("/mail/[\\w-]+");

  private final List<String> mails = new CopyOnWriteArrayList<>();

  @Test
  void a_customer_sets_up_email_and_a_writer_learns_who_is_away(@TempDir Path data)
      throws Exception {
    SMTPServer smtp =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .hostName("mail.test")
            .messageHandlerFactory(context -> new Mailbox())
            .build();
    smtp.start();
    List<String> options =
        List.of(
            "-Ddchat.http.public-host=localhost",
            "-Ddchat.mail.host=127.0.0.1",
            "-Ddchat.mail.port=" + smtp.getPortAllocated(),
            "-Ddchat.mail.from=chat@example.org");
    try (var demo = DemoInBrowser.start(1, data, options);
        var http = new JsonClient()) {
      URI node = demo.page("general");
      Page olga = demo.member("olga");
      String token = (String) olga.evaluate("JSON.parse(localStorage['dchat.me']).token");
      http.send("PUT", node.resolve("/v1/rooms/support"), token, Map.of());
      Map<String, Object> limited = Map.of("limited", true, "rooms", List.of("support"));
      String code =
          http.send("POST", node.resolve("/v1/invitations"), token, limited).path("code").asText();

      Page ida = join(demo.browser, node.resolve("/#invite=" + code));
      correctATypo(ida);
      confirm(demo.browser, ida, node);
      remove(ida);

      http.send(
          "POST", node.resolve("/v1/accounts"), "", Map.of("name", "eve", "password", PASSWORD));
      writeToSomebodyAway(demo, olga);
      assertThat(demo.browser.errors()).isEmpty();
    } finally {
      smtp.stop();
    }
  }

  private static Page join(WebBrowser browser, URI invitation) {
    var phone =
        new Browser.NewContextOptions()
            .setViewportSize(390, 760)
            .setIsMobile(true)
            .setHasTouch(true);
    Page ida = browser.visit(invitation, phone);
    ida.addInitScript("delete window.Notification; delete window.PushManager");
    ida.reload();
    ida.getByLabel("Name").fill("ida");
    ida.getByLabel("Password, at").fill(PASSWORD);
    tap(ida, "Create account");
    assertThat(ida.getByText(OFFER)).isVisible();
    picture(ida, "offer");
    return ida;
  }

  private static void correctATypo(Page ida) {
    tap(ida, "Set up");
    assertThat(ida.getByLabel("Your e-mail address")).isFocused();
    ida.keyboard().type(TYPO);
    assertThat(WebBrowser.accessibilityProblems(ida)).isEmpty();
    picture(ida, "form");
    tap(ida, "Save");
    assertThat(ida.locator(".troubles")).containsText("To confirm " + TYPO);
    assertThat(ida.locator(".offer")).containsText("The mail server refused " + TYPO);
    picture(ida, "refused");

    tap(ida, "Change");
    ida.getByLabel("Your e-mail address").fill("ida@example");
    tap(ida, "Save");
    assertThat(ida.locator("dialog [role=alert]")).containsText("address");
    picture(ida, "invalid");
    ida.getByLabel("Your e-mail address").fill(ADDRESS);
    tap(ida, "Save");
    assertThat(ida.locator(".troubles")).containsText("To confirm " + ADDRESS);
    assertThat(ida.locator(".offer")).hasCount(0);
  }

  private void confirm(WebBrowser browser, Page ida, URI node) {
    link(0);
    openAccount(ida);
    tap(ida, "Change e-mail address …");
    tap(ida, "Send the confirmation again");
    // The link has the public host, at which nothing listens here.
    Page opened = browser.another(ida.context(), node.resolve(link(1)));
    picture(opened, "link");
    opened.getByRole(AriaRole.BUTTON).tap();
    assertThat(opened.getByRole(AriaRole.BUTTON)).hasCount(0);
    picture(opened, "confirmed");
    opened.close();

    openAccount(ida);
    assertThat(ida.locator("dialog")).containsText("E-mail notifications go to " + ADDRESS);
    assertThat(ida.locator(".troubles")).not().containsText("To confirm");
    picture(ida, "account");
  }

  private static void remove(Page ida) {
    tap(ida, "Change e-mail address …");
    tap(ida, "Remove address");
    assertThat(ida.locator(".troubles")).containsText("You get no e-mails.");
    assertThat(ida.getByText(OFFER)).hasCount(0);
  }

  private static void writeToSomebodyAway(DemoInBrowser demo, Page olga) {
    say(olga, "@eve are you there?");
    assertThat(olga.locator("[data-id] .unreached")).containsText(AWAY);
    picture(olga, "mention");
    say(olga, "/dm eve");
    assertThat(olga.locator(".composer")).containsText(AWAY);
    picture(olga, "direct");
    demo.signIn(demo.browser.visit(demo.page("general")), "eve");
    assertThat(olga.locator(".composer")).not().containsText(AWAY);
  }

  private String link(int number) {
    return found(
        TIMEOUT,
        () ->
            mails.stream()
                .skip(number)
                .flatMap(mail -> LINK.matcher(mail).results())
                .map(MatchResult::group)
                .findFirst());
  }

  private static void openAccount(Page page) {
    tap(page, "Conversations");
    tapAnew(page.locator("nav .me"));
  }

  private static void tap(Page page, String name) {
    tapAnew(
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true)));
  }

  private static void picture(Page page, String name) {
    Screenshots.takeIfWanted(page, Path.of("target/email/" + name + ".png"));
  }

  /** Keeps the bodies of the mails to {@link #ADDRESS}, and knows no other recipient. */
  private final class Mailbox implements MessageHandler {
    @Override
    public void from(String sender) {}

    @Override
    public void recipient(String address) throws RejectException {
      if (!ADDRESS.equals(address)) {
        throw new RejectException(550, "5.1.1 No such user");
      }
    }

    @Override
    public String data(InputStream mail) throws IOException {
      String raw = new String(mail.readAllBytes(), StandardCharsets.UTF_8);
      // Quoted-printable text may have a soft line break in a link.
      mails.add(raw.split("\r\n\r\n", 2)[1].replace("=\r\n", ""));
      return "queued";
    }

    @Override
    public void done() {}
  }
}

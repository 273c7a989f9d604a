package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.browser.DemoInBrowser.lines;
import static dchat.client.browser.DemoInBrowser.press;
import static dchat.client.browser.DemoInBrowser.say;
import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dchat.client.demo.DemoNode;
import dchat.client.fake.Cli;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Single sign-on against a provider that others have written, while a node and the provider fail.
 */
@Tag("extended")
@Tag("scenarios")
class BrowserSingleSignOnIT {
  private static final Path RECORDS = Path.of("target", "single-sign-on");
  private static final String CONTINUE = "Continue with Acme";

  @TempDir private Path folder;
  private NpmProvider provider;
  private DemoInBrowser demo;

  /** A node that isn't killed. */
  private URI survivor;

  @Test
  void a_provider_that_says_no_ends_access_and_one_that_is_down_ends_nothing() throws Exception {
    try (NpmProvider started = new NpmProvider(folder.resolve("provider"));
        DemoInBrowser chat =
            DemoInBrowser.start(3, folder.resolve("nodes"), started.nodeOptions())) {
      provider = started;
      demo = chat;
      survivor = demo.cluster.urls().getLast();
      setUp();
      Page anna = signInWhileTheNodeDies();
      Page ben = signInATerminal();

      provider.run("off");
      eventually(TIMEOUT, () -> assertThat(logs()).contains("can't confirm people"));
      say(ben, "still here");
      assertThat(lines(anna).last()).hasText("still here");
      Page phone = signInFromTheFirstDevice(anna);
      Page olga = signInAsOwner();

      provider.run("disable ben");
      provider.run("on");
      assertThat(ben.locator("nav .me")).containsText("signed out");
      picture(ben, "9-disabled");
      say(phone, "and so am I");
      assertThat(lines(anna).last()).hasText("and so am I");
      assertThat(ben.getByText("and so am I")).hasCount(0);

      provider.run("change-keys");
      Page laptop = demo.browser.visit(survivor);
      press(laptop, CONTINUE);
      enterName(laptop, "anna");
      consent(laptop);
      assertSignedIn(anna, "Anna Berg");
      assertSignedIn(laptop, "Anna Berg");
      laptop.context().close();
      linkOwner(olga);
      prepareForAnOutage(olga, anna);
      assertThat(logs()).contains("refuses ben").doesNotContain(NpmProvider.SECRET, "eyJ");
      // The provider's pages report the font that they may not load.
      assertThat(demo.browser.errors()).allMatch(error -> error.contains("fonts.googleapis.com"));
    }
  }

  private void setUp() throws IOException {
    for (URI node : demo.cluster.urls()) {
      provider.run("allow " + node.resolve("/sign-in"));
    }
    try (var http = new JsonClient()) {
      Map<String, String> olga = Map.of("name", "olga", "password", PASSWORD);
      URI leader = demo.leader().url();
      http.send("POST", leader.resolve("/v1/accounts"), "", olga);
      String token =
          http.send("POST", leader.resolve("/v1/session"), "", olga).get("token").asText();
      Map<String, String> policy =
          Map.of(
              "guests", "deny",
              "passwords", "owners",
              "sso.name", "Acme",
              "sso.admit-domains", "acme.example");
      http.send("PATCH", leader.resolve("/v1/policy"), token, policy);
      for (URI node : demo.cluster.urls()) {
        eventually(TIMEOUT, () -> assertThat(http.text(node.resolve("/v1/sso"))).contains("Acme"));
      }
    }
  }

  private Page signInWhileTheNodeDies() throws InterruptedException {
    DemoNode first = demo.cluster.nodes().getFirst();
    Page anna = demo.browser.visit(first.url());
    assertThat(anna.getByText(CONTINUE)).isVisible();
    eventually(
        TIMEOUT,
        () ->
            assertThat(anna.evaluate("navigator.serviceWorker.controller !== null"))
                .isEqualTo(true));
    assertThat(anna.getByText("Connecting …")).hasCount(0);
    assertThat(WebBrowser.accessibilityProblems(anna)).isEmpty();
    picture(anna, "1-sign-in");
    press(anna, CONTINUE);
    enterName(anna, "anna");
    first.kill();
    consent(anna);
    assertSignedIn(anna, "Anna Berg");
    assertThat(anna.url()).startsWith(first.url().toString()).doesNotContain("code=");
    picture(anna, "2-signed-in");
    return anna;
  }

  /** Returns the browser of a newcomer who has followed the link of {@code dchat login}. */
  private Page signInATerminal() throws IOException, InterruptedException {
    Path output = folder.resolve("login.txt");
    var command = new ProcessBuilder(Cli.command("login", "--node", survivor.toString()));
    command.environment().put("XDG_STATE_HOME", folder.resolve("state").toString());
    Process login = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      eventually(TIMEOUT, () -> assertThat(output).content().contains("waiting"));
      String link = Files.readString(output).replaceAll("(?s).*(http://\\S+).*", "$1");
      Page ben = demo.browser.visit(URI.create(link));
      assertThat(ben.getByText(CONTINUE)).isVisible();
      picture(ben, "3-link");
      press(ben, CONTINUE);
      enterName(ben, "ben");
      consent(ben);
      assertThat(output).content().contains(ben.locator(".device-code").innerText());
      picture(ben, "4-approval");
      press(ben, "Sign it in");
      assertThat(login.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(output).content().contains("signed in as ben");
      assertThat(login.exitValue()).isZero();
      return ben;
    } finally {
      login.destroyForcibly();
    }
  }

  private Page signInFromTheFirstDevice(Page first) {
    Page phone =
        demo.browser.visit(survivor, new Browser.NewContextOptions().setViewportSize(390, 760));
    press(phone, CONTINUE);
    assertThat(phone.locator("dialog").getByRole(AriaRole.ALERT)).containsText("doesn't answer");
    picture(phone, "5-provider-down");
    press(phone, "Use a code instead");
    String code = phone.locator(".device-code").innerText();
    picture(phone, "6-code");
    first.locator("nav .me").click();
    press(first, "Add a device …");
    first.locator("dialog [name=code]").fill(code);
    picture(first, "7-add-device");
    press(first, "Continue");
    press(first, "Sign it in");
    assertSignedIn(phone, "Anna Berg");
    return phone;
  }

  private Page signInAsOwner() {
    Page olga = demo.browser.visit(survivor);
    olga.getByText("Owners: use a password").click();
    olga.getByLabel("Account").fill("olga");
    olga.getByLabel("Password").fill(PASSWORD);
    picture(olga, "8-owner");
    olga.keyboard().press("Enter");
    assertSignedIn(olga, "olga");
    return olga;
  }

  /** The provider knows the owner by another name, which plays no part. */
  private void linkOwner(Page olga) {
    olga.navigate(survivor.resolve("/#admin/sign-in").toString());
    assertThat(olga.getByText("Single sign-on is set up")).containsText(survivor + "/sign-in");
    picture(olga, "10-settings");
    olga.locator("nav .me").click();
    press(olga, "Link to Acme …");
    olga.locator("dialog").getByLabel("Password").fill(PASSWORD);
    press(olga, CONTINUE);
    enterName(olga, "o.weiss");
    consent(olga);
    assertThat(olga.getByText("Your account is linked to")).containsText("o.weiss");
    picture(olga, "11-linked");

    Page tablet = demo.browser.visit(survivor);
    press(tablet, CONTINUE);
    enterName(tablet, "o.weiss");
    consent(tablet);
    assertSignedIn(tablet, "olga");
  }

  private void prepareForAnOutage(Page olga, Page anna) throws IOException {
    olga.navigate(survivor.resolve("/#admin/sign-in").toString());
    olga.reload();
    olga.getByLabel("Members can set a password for outages").selectOption("allow");
    press(olga, "Save");
    try (var http = new JsonClient()) {
      eventually(
          TIMEOUT,
          () -> assertThat(http.text(survivor.resolve("/v1/sso"))).contains("linkedPasswords"));
    }
    anna.locator("nav .me").click();
    press(anna, "Set a password");
    anna.getByLabel("To confirm, type anna").fill("anna");
    anna.getByLabel("New password").fill(PASSWORD);
    picture(anna, "12-first-password");
    anna.keyboard().press("Enter");
    assertThat(anna.locator("dialog")).containsText("Two-factor authentication");
    picture(anna, "13-second-factor");

    provider.run("off");
    Page later = demo.browser.visit(survivor);
    later.getByText("If you have set one: use a password").click();
    later.getByLabel("Account").fill("anna");
    later.getByLabel("Password").fill(PASSWORD);
    later.keyboard().press("Enter");
    assertSignedIn(later, "Anna Berg");
  }

  /** Fills in the provider's page, which accepts any password. */
  private static void enterName(Page page, String name) {
    page.locator("[name=login]").fill(name);
    page.locator("[name=password]").fill("any");
    press(page, "Sign-in");
    assertThat(page.locator("[name=prompt]")).hasValue("consent");
  }

  private static void consent(Page page) {
    press(page, "Continue");
  }

  private static void assertSignedIn(Page page, String name) {
    assertThat(page.locator("nav .me")).containsText("signed in");
    assertThat(page.locator("nav .me")).containsText(name);
  }

  private String logs() throws IOException {
    var all = new StringBuilder();
    for (DemoNode node : demo.cluster.nodes()) {
      all.append(Files.readString(node.log()));
    }
    return all.toString();
  }

  private static void picture(Page page, String name) {
    Screenshots.takeIfWanted(page, RECORDS.resolve(name + ".png"));
  }
}

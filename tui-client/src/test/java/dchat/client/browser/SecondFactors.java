package dchat.client.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.press;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import dchat.client.fake.Cli;
import dchat.client.fake.Tmux;
import dchat.client.fake.WebBrowser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Two-factor authentication in all three clients. {@code zbarimg} is the phone's camera, and {@code
 * oathtool} its app.
 *
 * @param bob the page of the owner
 */
record SecondFactors(DemoInBrowser demo, Page bob, Path home) {
  private static final Path PICTURES = Path.of("target", "two-factor");
  private static final Pattern RECOVERY_CODE = Pattern.compile("\\w{4}(-\\w{4}){3}");
  private static final String CODE = "Code from your app";

  void play(String password) throws Exception {
    for (String program : List.of("tmux", "zbarimg", "oathtool")) {
      assumeTrue(WebBrowser.program(program).isPresent(), program + " is not installed");
    }
    openAccount();
    press(bob, "Turn on …");
    bob.getByLabel("Password").fill(password);
    bob.keyboard().press("Enter");
    String secret = scan(bob);
    List<String> recovery = confirm(bob, secret);

    signInAfterResetDespiteLostAnswer(secret);
    logIn(recovery.get(0));
    requireItOfEverybody();
    useTheTerminal();
    removeThatOfCarl();
    turnOff(recovery.get(1));
  }

  private void openAccount() {
    bob.locator("nav .me").click();
    assertThat(bob.locator("dialog")).containsText("Two-factor authentication");
    picture(bob, "account");
  }

  /** Returns the secret in the QR code. The dark theme is the harder one. */
  private String scan(Page page) throws Exception {
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    assertThat(page.locator(".qr-code")).isVisible();
    Path screenshot = home.resolve("screenshot.png");
    Screenshots.take(page, screenshot);
    picture(page, "setup-" + page.viewportSize().width);
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
    String secret = decode(screenshot);
    assertThat(page.locator(".setup-key").innerText().replace(" ", "")).isEqualTo(secret);
    return secret;
  }

  private List<String> confirm(Page page, String secret) throws Exception {
    assertThat(WebBrowser.accessibilityProblems(page)).isEmpty();
    page.getByLabel("Code from the app").fill(code(secret, 0));
    page.keyboard().press("Enter");
    assertThat(page.locator(".recovery-codes li")).hasCount(10);
    page.mouse().click(2, 2);
    page.keyboard().press("Escape");
    picture(page, "codes-" + page.viewportSize().width);
    List<String> codes = page.locator(".recovery-codes li").allInnerTexts();
    Path saved = page.waitForDownload(() -> press(page, "Download")).path();
    assertThat(Files.readAllLines(saved)).containsAll(codes);
    press(page, "I have saved them");
    assertThat(page.locator("dialog")).hasCount(0);
    return codes;
  }

  private void signInAfterResetDespiteLostAnswer(String secret) throws Exception {
    String reset = administer("POST", "/v1/accounts/bob/reset", Map.of());
    bob.locator("nav .me").click();
    press(bob, "Sign out");
    BrowserPeopleIT.signIn(bob);
    bob.getByLabel("Account").fill("bob");
    bob.getByLabel("Password").fill(reset);
    bob.keyboard().press("Enter");
    bob.getByLabel("New password").fill(PASSWORD);
    bob.keyboard().press("Enter");
    assertThat(bob.getByLabel(CODE)).hasAttribute("autocomplete", "one-time-code");
    bob.getByLabel(CODE).fill("aaaa-aaaa-aaaa-aaaa");
    bob.keyboard().press("Enter");
    assertThat(bob.locator("dialog .problem")).isVisible();
    picture(bob, "sign-in");

    bob.route("**/v1/session", SecondFactors::loseAnswer, new Page.RouteOptions().setTimes(1));
    // The present code may be the one that turned it on. Nodes accept the next one, too.
    bob.getByLabel(CODE).fill(code(secret, 30));
    bob.keyboard().press("Enter");
    assertThat(bob.locator("nav .me")).containsText("signed in");
  }

  private static void loseAnswer(Route request) {
    assertThat(request.fetch().status()).isEqualTo(201);
    request.abort();
  }

  private void logIn(String recoveryCode) throws Exception {
    List<String> login = Cli.command("login", "bob");
    assertThat(run(login, PASSWORD + "\n")).contains("second line", "code-required");
    assertThat(run(login, PASSWORD + "\n" + recoveryCode + "\n")).contains("signed in as bob");
    assertThat(run(login, PASSWORD + "\n" + recoveryCode + "\n")).contains("refused");
  }

  private void requireItOfEverybody() throws Exception {
    bob.navigate(demo.cluster.urls().getFirst().resolve("/#admin/sign-in").toString());
    OwnersFirstDay.choose(bob, "Who needs two-factor authentication", "everybody");
    assertThat(bob.locator(".setting").getByText("Saved")).isVisible();
    picture(bob, "policy");

    Page carl = demo.browser.visit(demo.page("general"));
    BrowserPeopleIT.signIn(carl);
    DemoInBrowser.chooseNewAccount(carl);
    carl.setViewportSize(360, 740);
    carl.getByLabel("Name").fill("carl");
    carl.getByLabel("Password, at").fill(PASSWORD);
    carl.keyboard().press("Enter");
    confirm(carl, scan(carl));
    assertThat(carl.locator("nav .me")).containsText("signed in");
    carl.close();
  }

  private void useTheTerminal() throws Exception {
    List<String> secrets = new ArrayList<>();
    try (var terminal =
        new Tmux(home, 80, 24, environment(), Cli.command("chat", "--name", "dora"))) {
      terminal.awaitText("LIVE").type("/register").press("Enter");
      terminal.awaitText("new password for dora>").type(PASSWORD).press("Enter");
      terminal.awaitText("once more>").type(PASSWORD).press("Enter");
      String secret = decode(photograph(terminal.awaitText("code from the app>")));
      terminal.type(code(secret, 0)).press("Enter").awaitText("Esc closes");
      List<String> recovery =
          RECOVERY_CODE.matcher(terminal.screen()).results().map(MatchResult::group).toList();
      assertThat(recovery).hasSize(10);
      terminal.press("Escape").awaitText("dora>").type("/logout").press("Enter");
      terminal.awaitText("SIGNED OUT").type("/login").press("Enter");
      terminal.awaitText("password of dora>").type(PASSWORD).press("Enter");
      terminal.awaitText("recovery code>").type(recovery.getFirst()).press("Enter");
      terminal.awaitText("you are dora").type("/2fa").press("Enter").awaitText("left: 9");
      secrets.add(secret);
      secrets.addAll(recovery);
    }
    try (Stream<Path> files = Files.walk(home.resolve("state"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file)).doesNotContain(secrets);
      }
    }
  }

  /** Turns the half blocks on the screen into an image, with three pixels for each half. */
  private Path photograph(Tmux terminal) throws IOException {
    var image = new StringBuilder("P1 240 144\n");
    List<String> rows = terminal.screen().lines().toList();
    for (int y = 0; y < 144; y++) {
      String row = "%-80s".formatted(rows.get(y / 6));
      String light = y % 6 < 3 ? "█▀" : "█▄";
      for (int x = 0; x < 240; x++) {
        image.append(light.indexOf(row.charAt(x / 3)) < 0 ? "1 " : "0 ");
      }
    }
    return Files.writeString(home.resolve("terminal.pbm"), image + "\n");
  }

  private void removeThatOfCarl() {
    OwnersFirstDay.open(bob, "People");
    bob.locator(".admin").getByText("carl").first().click();
    press(bob, "Remove …");
    picture(bob, "remove");
    bob.locator("dialog .main").click();
    assertThat(bob.locator("dialog")).hasCount(0);
    assertThat(bob.getByText("lost the phone")).hasCount(0);
  }

  private void turnOff(String recoveryCode) {
    administer("PATCH", "/v1/policy", Map.of("two-factor", "optional"));
    bob.navigate(demo.page("general").toString());
    openAccount();
    press(bob, "Turn off …");
    bob.getByLabel("Password").fill(PASSWORD);
    bob.getByLabel(CODE).fill(recoveryCode);
    bob.keyboard().press("Enter");
    assertThat(bob.getByText("Two-factor authentication is off.")).isVisible();
  }

  private String administer(String method, String path, Map<String, String> fields) {
    return BrowserPeopleIT.administer(demo, method, path, fields).path("code").asText();
  }

  private String decode(Path image) throws Exception {
    String uri =
        run(
            List.of(
                "zbarimg",
                "--quiet",
                "--raw",
                "--nodbus",
                "-Sdisable",
                "-Sqrcode.enable",
                image.toString()),
            "");
    assertThat(uri).startsWith("otpauth://totp/");
    return uri.replaceFirst("(?s).*secret=(\\w+).*", "$1");
  }

  private String code(String secret, int secondsAhead) throws Exception {
    String time = "@" + (Instant.now().getEpochSecond() + secondsAhead);
    return run(List.of("oathtool", "--totp", "--base32", "--now", time, secret), "").strip();
  }

  private Map<String, String> environment() {
    return Map.of(
        "DCHAT_NODES", demo.cluster.urls().getFirst().toString(),
        "XDG_STATE_HOME", home.resolve("state").toString(),
        "LC_ALL", "C.UTF-8");
  }

  private String run(List<String> command, String input) throws Exception {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment());
    Process process = builder.start();
    try (var in = process.outputWriter()) {
      in.write(input);
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }

  private static void picture(Page page, String name) {
    Screenshots.takeIfWanted(page, PICTURES.resolve(name + ".png"));
  }
}

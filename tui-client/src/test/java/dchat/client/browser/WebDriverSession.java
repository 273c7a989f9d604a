package dchat.client.browser;

import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Controls one browser window with the W3C WebDriver protocol. */
final class WebDriverSession implements AutoCloseable {
  static final String CONTROL = "\uE009";
  static final String END = "\uE010";
  static final String ENTER = "\uE007";

  private static final String SHIFT = "\uE008";
  private static final String ELEMENT_ID = "element-6066-11e4-a52e-4f735466cecf";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** After these errors, the command has had no effect, so it can be repeated. */
  private static final Set<String> NOT_YET =
      Set.of(
          "no such element",
          "stale element reference",
          "element not interactable",
          "element click intercepted");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String url;

  private WebDriverSession(URI driver, Map<String, Object> capabilities) {
    Map<String, Object> wanted = Map.of("capabilities", Map.of("alwaysMatch", capabilities));
    url = driver + "/session/" + post(driver + "/session", wanted).required("sessionId").asText();
  }

  /** Waits until the driver listens, and lets it start the browser. */
  static WebDriverSession open(URI driver, Map<String, Object> capabilities) {
    try (JsonClient status = new JsonClient()) {
      status.text(driver.resolve("/status"));
    }
    Map<String, Object> patient = new HashMap<>(capabilities);
    patient.put("timeouts", Map.of("script", TIMEOUT.toMillis()));
    return new WebDriverSession(driver, patient);
  }

  void visit(URI address) {
    post(url + "/url", Map.of("url", address.toString()));
  }

  void reload() {
    post(url + "/refresh", Map.of());
  }

  void resize(int width, int height) {
    post(url + "/window/rect", Map.of("width", width, "height", height));
  }

  /** Runs the body of a function in the page. If that returns a promise, this waits for it. */
  JsonNode run(String script, Object... arguments) {
    return post(url + "/execute/sync", Map.of("script", script, "args", List.of(arguments)));
  }

  /**
   * Waits until an element can be clicked, and clicks its middle.
   *
   * @param selector CSS, or XPath if it begins with a slash
   */
  void click(String selector) {
    String language = selector.startsWith("/") ? "xpath" : "css selector";
    eventually(
        TIMEOUT,
        () -> {
          JsonNode found = post(url + "/element", Map.of("using", language, "value", selector));
          post(url + "/element/" + found.required(ELEMENT_ID).asText() + "/click", Map.of());
        });
  }

  /** Chooses a file in a file input. */
  void choose(String selector, Path file) {
    JsonNode found = post(url + "/element", Map.of("using", "css selector", "value", selector));
    post(
        url + "/element/" + found.required(ELEMENT_ID).asText() + "/value",
        Map.of("text", file.toString()));
  }

  /** Presses keys wherever the focus is. A line break is typed as Shift Enter. */
  void type(String text) {
    strike(
        Stream.of(text.split(""))
            .map(key -> key.equals("\n") ? List.of(SHIFT, ENTER) : List.of(key))
            .toList());
  }

  /** Presses these keys together. */
  void press(String... keys) {
    strike(List.of(List.of(keys)));
  }

  private void strike(List<List<String>> chords) {
    List<Map<String, String>> actions = new ArrayList<>();
    for (List<String> keys : chords) {
      keys.forEach(key -> actions.add(Map.of("type", "keyDown", "value", key)));
      keys.reversed().forEach(key -> actions.add(Map.of("type", "keyUp", "value", key)));
    }
    Map<String, Object> keyboard = Map.of("type", "key", "id", "keyboard", "actions", actions);
    post(url + "/actions", Map.of("actions", List.of(keyboard)));
  }

  private JsonNode post(String address, Map<String, Object> command) {
    String body = JSON.valueToTree(command).toString();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body))
            .build();
    try {
      HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
      JsonNode value = JSON.readTree(answer.body()).path("value");
      if (answer.statusCode() == 200) {
        return value;
      }
      String problem = "%s %s: %s".formatted(request, body, value);
      if (NOT_YET.contains(value.path("error").asText())) {
        throw new AssertionError(problem);
      }
      throw new IllegalStateException(problem);
    } catch (IOException e) {
      throw new UncheckedIOException(request + " " + body + " got no answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(request + " was interrupted", e);
    }
  }

  /** The browser ends with its driver's process group. */
  @Override
  public void close() {
    http.shutdownNow();
  }
}

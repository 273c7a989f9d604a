package dchat.http;

import static java.util.stream.Collectors.joining;

import dchat.http.HttpFixture.Reply;
import dchat.manual.ManualPage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends the {@code curl} commands in a page's {@code console} blocks to a node. Interprets them
 * itself, because the build must not need curl.
 */
final class CurlExamples {
  /** A prompt and its command, which may continue on further lines. */
  private static final Pattern COMMAND = Pattern.compile("(?m)^\\$ curl (?:.*\\\\\n)*.*");

  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|([^\\s\\\\]+)");

  private final HttpFixture node;
  private final Transcript transcript;

  CurlExamples(HttpFixture node, Transcript transcript) {
    this.node = node;
    this.transcript = transcript;
  }

  /** Returns the page with the node's response after each command. */
  String withResponses(String page) {
    return ManualPage.codeBlock("console")
        .matcher(page)
        .replaceAll(block -> Matcher.quoteReplacement(run(block.group(1))));
  }

  private String run(String block) {
    return COMMAND
        .matcher(block)
        .results()
        .map(command -> (command.group() + "\n" + send(command.group())).strip())
        .collect(joining("\n", "```console\n", "\n```"));
  }

  private String send(String command) {
    List<String> headers = new ArrayList<>();
    String method = "";
    String path = "";
    String body = "";
    Iterator<String> words = words(command.substring("$ curl ".length())).iterator();
    while (words.hasNext()) {
      String word = words.next();
      switch (word) {
        case "-X" -> method = words.next();
        case "-H" -> headers.addAll(List.of(words.next().split(": ", 2)));
        case "-d", "--data-binary" -> body = words.next();
        case "-N" -> {} // It only turns curl's buffering off.
        default -> path = pathOf(word);
      }
    }
    if (method.isEmpty()) {
      method = body.isEmpty() ? "GET" : "POST";
    }
    if (path.startsWith("/v1/search")) {
      node.awaitIndexed();
    }
    Reply reply = Person.ask(node, method, path, body, headers.toArray(String[]::new));
    return transcript.record(method, path, body, reply);
  }

  private static String pathOf(String url) {
    if (!url.startsWith("localhost:9000/")) {
      throw new AssertionError("neither a known option nor the node's URL: " + url);
    }
    return url.substring(url.indexOf('/'));
  }

  /** Like a shell, expands variables except between single quotes. */
  private List<String> words(String arguments) {
    return WORD.matcher(arguments)
        .results()
        .map(
            word ->
                word.group(1) != null
                    ? word.group(1)
                    : transcript.expand(word.group().replace("\"", "")))
        .toList();
  }
}

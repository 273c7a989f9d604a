package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.compat.OldData;
import dchat.http.HttpFixture.Reply;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Data folders of older versions open whole: readers see what they saw then, and no more. */
@Tag("gate")
class OldDataTest {
  @TempDir Path folder;

  static Stream<Arguments> folders() {
    return Stream.concat(
        foldersOf(OldData.VERSIONS), Stream.of(Arguments.of(OldData.SSO_AND_ALERTS, "node0")));
  }

  static Stream<Arguments> foldersWithRefusals() {
    return foldersOf(OldData.SINCE_0_3_0);
  }

  private static Stream<Arguments> foldersOf(List<String> versions) {
    return versions.stream()
        .flatMap(version -> OldData.NODES.stream().map(node -> Arguments.of(version, node)));
  }

  @ParameterizedTest
  @MethodSource("folders")
  void readers_see_what_they_saw_before_the_upgrade(String version, String id) throws Exception {
    List<OldData.Seen> seen = OldData.unpack(version, folder);
    try (HttpFixture node = open(version, id)) {
      node.awaitIndexed();
      for (OldData.Seen request : seen) {
        Reply reply = get(node, request.token(), request.path());
        if (request.answer().isTextual()) {
          assertThat(reply.body()).as(request.path()).isEqualTo(request.answer().asText());
        } else if (!request.isIn(reply.json())) {
          assertThat(reply.body()).as(request.path()).isEqualTo(request.answer().toString());
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("foldersWithRefusals")
  void what_was_refused_before_the_upgrade_stays_refused(String version, String id)
      throws Exception {
    OldData.unpack(version, folder);
    try (HttpFixture node = open(version, id)) {
      assertThat(OldData.refused(folder))
          .isNotEmpty()
          .allSatisfy(
              request ->
                  assertThat(get(node, request.token(), request.path()).status())
                      .isEqualTo(request.status()));
    }
  }

  private HttpFixture open(String version, String id) throws Exception {
    DataFolder data = DataFolder.open(folder.resolve(id), new Identity(id, "dchat"));
    HttpFixture node = new HttpFixture(HttpTest.KIT, data, folder);
    // Sessions and invitations expire, so the node's clock must show the time of the data.
    node.nowMillis = OldData.writtenAt(version).toEpochMilli();
    return node;
  }

  private static Reply get(HttpFixture node, Optional<String> token, String path) {
    return token
        .map(session -> node.get(path, "Authorization", "Bearer " + session))
        .orElseGet(() -> node.get(path));
  }
}

package dchat.client.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.client.api.common.Session;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionFolderTest {
  private static final Session ANN = new Session("ann", "a-token", Optional.of("chat-1"));
  private static final URI NODE0 = URI.create("http://127.0.0.1:9000");
  private static final URI NODE1 = URI.create("http://127.0.0.1:9001");

  @TempDir private Path folder;

  private SessionFolder at(URI... nodes) {
    return new SessionFolder(folder.resolve("sessions"), () -> List.of(nodes));
  }

  @Test
  void a_session_is_restored_for_any_node_of_the_same_cluster() throws IOException {
    at(NODE0, NODE1).write(ANN);
    assertThat(at(NODE1).read("ann")).contains(ANN);
    assertThat(at(URI.create("http://127.0.0.1:9002")).read("ann")).isEmpty();
    assertThat(at(URI.create("http://127.0.0.2:9000")).read("ann")).isEmpty();
    assertThat(at(URI.create("https://127.0.0.1:9000")).read("ann")).isEmpty();
    assertThat(at(NODE0).read("bob")).isEmpty();
    at(NODE0).delete(ANN);
    assertThat(at(NODE0).read("ann")).isEmpty();
  }

  @Test
  void a_session_is_found_by_another_spelling_of_the_name_and_the_node() throws IOException {
    at(NODE0).write(ANN);
    assertThat(at(NODE0).read("Ann")).contains(ANN);
    assertThat(at(URI.create("http://localhost:9000")).read("ann")).contains(ANN);
  }

  @Test
  void one_name_can_be_signed_in_to_several_chats() throws IOException {
    Session elsewhere = new Session("ann", "other-token", Optional.of("chat-2"));
    at(NODE0).write(ANN);
    at(NODE1).write(elsewhere);
    assertThat(at(NODE0).read("ann")).contains(ANN);
    assertThat(at(NODE1).read("ann")).contains(elsewhere);
    at(NODE1).delete(elsewhere);
    assertThat(at(NODE0).read("ann")).contains(ANN);
  }

  @Test
  void a_session_of_an_earlier_version_is_used_and_replaced() throws IOException {
    Path old = Files.createDirectories(folder.resolve("sessions")).resolve("ann.json");
    Files.writeString(old, "{\"token\":\"old\",\"chat\":\"chat-1\",\"nodes\":[\"" + NODE0 + "\"]}");
    assertThat(at(NODE0).read("ann")).contains(new Session("ann", "old", Optional.of("chat-1")));
    at(NODE0).write(ANN);
    assertThat(old).doesNotExist();
    assertThat(at(NODE0).read("ann")).contains(ANN);
  }

  @Test
  void scripts_keep_their_session_when_somebody_else_uses_the_chat() throws IOException {
    Session bot = new Session("bot", "bots-token", Optional.of("chat-1"));
    assertThat(at(NODE0).forScripts(Optional.of("ann"))).isEmpty();
    at(NODE0).write(ANN);
    assertThat(at(NODE0).forScripts(Optional.of("ann"))).contains(ANN);
    assertThat(at(NODE0).forScripts(Optional.of("funny"))).contains(ANN);
    at(NODE0).writeForScripts(bot);
    at(NODE0).write(ANN);
    assertThat(at(NODE0).forScripts(Optional.of("ann"))).contains(bot);
    Session renewed = new Session("bot", "next-token", Optional.of("chat-1"));
    at(NODE0).write(renewed);
    assertThat(at(NODE0).forScripts(Optional.of("ann"))).contains(renewed);
    at(NODE0).delete(renewed);
    assertThat(at(NODE0).forScripts(Optional.of("ann"))).contains(ANN);
  }

  @Test
  void deleting_a_session_keeps_a_newer_one_of_the_same_name() throws IOException {
    Session newer = new Session("ann", "newer-token", Optional.of("chat-1"));
    at(NODE0).write(newer);
    at(NODE0).delete(ANN);
    assertThat(at(NODE0).read("ann")).contains(newer);
  }

  @Test
  void only_the_owner_can_read_it() throws IOException {
    at(NODE0).write(ANN);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo("rw-------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file().getParent())))
        .isEqualTo("rwx------");
  }

  @Test
  void a_damaged_file_is_ignored_and_a_name_cannot_be_a_path() throws IOException {
    at(NODE0).write(ANN);
    for (String damaged :
        List.of("", "{", "[]", "{\"token\":\"x y\",\"nodes\":[\"" + NODE0 + "\"]}")) {
      Files.writeString(file(), damaged);
      assertThat(at(NODE0).read("ann")).as(damaged).isEqualTo(Optional.empty());
    }
    assertThat(at(NODE0).read("../sessions/ann")).isEmpty();
  }

  @Test
  void a_session_whose_name_is_a_path_is_never_written() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> at(NODE0).write(new Session("../name", "a-token")));
    assertThat(folder.resolve("name.json")).doesNotExist();
  }

  private Path file() {
    return folder.resolve("sessions").resolve("ann@chat-1.json");
  }
}

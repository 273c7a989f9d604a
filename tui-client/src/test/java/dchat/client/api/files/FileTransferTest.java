package dchat.client.api.files;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.PatientClient;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Files on their way to the cluster and back, while nodes fail. */
@Timeout(60)
class FileTransferTest {
  private static final int SLICE = 512 * 1024;

  @TempDir private Path folder;
  private final FakeCluster cluster = new FakeCluster(3);
  private final ClusterClient client = PatientClient.of(cluster.urls());
  private final byte[] content = new byte[3 * SLICE + 7];
  private final SharedFile file =
      new SharedFile("f1", "a b+c.txt", "text/plain", content.length, 0, 0);

  @BeforeEach
  void signIn() {
    new Random(1).nextBytes(content);
    client.use(Optional.of(new Session("ann", "secret", Optional.of(cluster.chat()))));
  }

  @AfterEach
  void close() {
    client.close();
    cluster.close();
  }

  private Outcome<Reply> upload(Duration patience, LongConsumer sent)
      throws IOException, InterruptedException {
    Path local = Files.write(folder.resolve("local"), content);
    try (FileChannel channel = FileChannel.open(local)) {
      return client.upload(file, channel, patience, sent, progress -> {});
    }
  }

  private Outcome<Long> download(Path to) throws IOException, InterruptedException {
    try (FileChannel out =
        FileChannel.open(
            to, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      return client.downloads().file(file, out, received -> {});
    }
  }

  @Test
  void an_upload_continues_at_another_node_when_its_node_dies() throws Exception {
    List<Long> progress = new ArrayList<>();
    Outcome<Reply> done =
        upload(
            Duration.ofSeconds(20),
            sent -> {
              progress.add(sent);
              if (sent == SLICE) {
                cluster.node(0).stop();
              }
            });

    assertThat(done).isInstanceOf(Outcome.Done.class);
    assertThat(cluster.files().get("f1")).isEqualTo(content);
    assertThat(progress).containsExactly(1L * SLICE, 2L * SLICE, 3L * SLICE, 3L * SLICE + 7);
    assertThat(cluster.node(1).requests())
        .extracting(FakeNode.Request::method)
        .containsOnly("PATCH");
    assertThat(cluster.node(0).requests().getFirst().path())
        .isEqualTo("/v1/files/f1?name=a%20b%2Bc.txt&size=" + content.length);
  }

  @Test
  void only_a_long_upload_on_a_fast_connection_uses_larger_slices() {
    Duration quick = Duration.ofMillis(300);

    assertThat(FileUpload.sliceBytes(2 * SLICE, quick)).isEqualTo(SLICE);
    assertThat(FileUpload.sliceBytes(4 * SLICE, quick)).isEqualTo(1 << 20);
    assertThat(FileUpload.sliceBytes(4 * SLICE, Duration.ofSeconds(10))).isEqualTo(SLICE);
  }

  @Test
  void a_refused_upload_ends_at_once_and_one_without_nodes_can_be_continued() throws Exception {
    cluster
        .nodes()
        .forEach(
            node ->
                node.setBehavior(new FakeNode.Behavior.Refuses(413, "file-too-large", "Too big.")));
    assertThat(upload(Duration.ofMinutes(1), sent -> {}))
        .isEqualTo(new Outcome.Rejected<>("file-too-large", "Too big."));
    assertThat(cluster.node(0).requests()).hasSize(1);

    cluster.nodes().forEach(FakeNode::stop);
    assertThat(upload(Duration.ofMillis(300), sent -> {})).isInstanceOf(Outcome.Unavailable.class);
  }

  @Test
  void an_upload_whose_slices_may_be_stored_was_not_sent() throws Exception {
    cluster
        .nodes()
        .forEach(
            node ->
                node.setBehavior(new FakeNode.Behavior.Refuses(504, "outcome-unknown", "lost")));
    assertThat(upload(Duration.ofMillis(300), sent -> {})).isInstanceOf(Outcome.Unavailable.class);
  }

  @Test
  void an_upload_goes_on_at_another_node_if_one_stores_nothing() throws Exception {
    cluster.node(0).respond("/v1/files/f1", "{\"received\":0}");
    assertThat(upload(Duration.ofSeconds(20), sent -> {})).isInstanceOf(Outcome.Done.class);
    assertThat(cluster.files().get("f1")).isEqualTo(content);
  }

  @Test
  void a_download_continues_at_another_node_and_after_a_restart() throws Exception {
    cluster.files().put("f1", content);
    cluster.node(0).cutFiles();
    Path saved = folder.resolve("saved");
    assertThat(download(saved)).isEqualTo(new Outcome.Done<>((long) content.length));
    assertThat(saved).hasBinaryContent(content);
    assertThat(cluster.node(1).requests()).hasSize(1);

    for (int there : new int[] {0, 5, content.length}) {
      Files.write(saved, Arrays.copyOf(content, there));
      assertThat(download(saved)).isInstanceOf(Outcome.Done.class);
      assertThat(saved).hasBinaryContent(content);
    }
  }

  @Test
  void a_damaged_download_is_not_accepted() throws Exception {
    cluster.files().put("f1", content);
    Path saved = Files.write(folder.resolve("saved"), new byte[100]);
    assertThat(download(saved)).as("fetched again from the start").isInstanceOf(Outcome.Done.class);
    assertThat(saved).hasBinaryContent(content);

    cluster.nodes().forEach(FakeNode::damageFiles);
    Files.delete(saved);
    assertThat(download(saved)).isInstanceOf(Outcome.Unknown.class);
    assertThat(saved).isEmptyFile();
  }

  @Test
  void a_picture_is_stored_without_its_preview_during_an_upgrade() throws Exception {
    byte[] png =
        PicturePreviewTest.encoded(new BufferedImage(4, 3, BufferedImage.TYPE_INT_RGB), "png");
    System.arraycopy(png, 0, content, 0, png.length);
    LongConsumer refuseAfterFile =
        sent -> {
          if (sent == content.length) {
            cluster
                .node(0)
                .setBehavior(new FakeNode.Behavior.Refuses(503, "upgrade-under-way", "Later."));
          }
        };

    assertThat(upload(Duration.ofHours(1), refuseAfterFile)).isInstanceOf(Outcome.Done.class);
    assertThat(cluster.node(0).requests())
        .extracting(FakeNode.Request::path)
        .containsOnlyOnce("/v1/files/f1/preview");
  }

  @Test
  void a_damaged_picture_is_stored_as_it_is() throws Exception {
    content[0] = (byte) 0xff;
    content[1] = (byte) 0xd8;

    assertThat(upload(Duration.ofSeconds(20), sent -> {})).isInstanceOf(Outcome.Done.class);
    assertThat(cluster.files().get("f1")).isEqualTo(content);
  }
}
